package org.example;

import dev.wirecord.annotation.*;
import dev.wirecord.type.*;

class Input {

    @KafkaEvent(byName = true, copyOf = "Order.json")
    //                                  ^ note [CopyCompiledMember] id of dev.wirecord.processor.problem.LibraryLine is not in Order.json, so it is missing until the producer adds it. Remove it, or give it the original's name.
    record Order(dev.wirecord.processor.problem.LibraryLine line, TaggedFields unknown) {}
}
