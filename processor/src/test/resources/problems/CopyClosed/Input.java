package org.example;

import dev.wirecord.annotation.*;
import dev.wirecord.type.*;

class Input {

    @KafkaEvent(byName = true, copyOf = "Order.json")
    record Order(Status status, TaggedFields unknown) {}
    //                  ^ note [CopyClosed] status rejects unknown constants, but Order.json accepts them, so the producer can add one without upgrading its readers. Wrap the enum in an `OpenEnum`.

    enum Status { NEW, PAID }
}
