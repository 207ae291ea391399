package org.example;

import dev.wirecord.annotation.*;

class Input {

    @KafkaEvent(byName = true, versions = "1-2")
    record Order(@KafkaField(versions = "2+") int count) {}
    //                                  ^ [ByNameVersions] count exists only in versions 2+, but is never null, so every value of Input.Order would need those versions. Declare it as Integer, or remove `versions`.
}
