package org.example;

import dev.wirecord.annotation.*;
import dev.wirecord.type.*;

class Input {

    @KafkaEvent(byName = true, copyOf = "Order.json")
    record Order(OpenEnum<Status> status, TaggedFields unknown) {}

    enum Status { NEW, PAYED }
    //                 ^ note [CopyConstantMissing] Constant PAYED of status is not in Order.json, so the copy never reads it. If it is PAID, write `@KafkaName("PAID")` on it. If the producer will add it later, put `@SuppressWarnings("wirecord")` on it.
}
