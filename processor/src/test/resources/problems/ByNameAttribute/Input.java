package org.example;

import dev.wirecord.annotation.*;

class Input {

    @KafkaEvent(byName = true)
    record Order(@KafkaField(absent = "-1") Integer count) {}
    //                                ^ note [ByNameAttribute] `absent` is ignored on count, because every field of an event by name is tagged and nullable. Remove it, unless another message uses this type.
}
