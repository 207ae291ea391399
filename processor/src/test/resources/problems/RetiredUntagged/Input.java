package org.example;

import dev.wirecord.annotation.*;

class Input {

    @KafkaMessage(type = MessageType.DATA, versions = "0-1", flexible = "1+")
    record Order() {
        @KafkaRetired
        record Retired(
                int discount,
                //  ^ [RetiredUntagged] Only tagged fields can be retired, but Retired.discount has no tag. Move it back and end its `versions` with the last released version.
                @KafkaField(versions = "0+", tagged = "1+", tag = 0) int tip) {}
                //                                    ^ [RetiredUntagged] Only tagged fields can be retired, but Retired.tip is not tagged in version 0. Move it back until the message drops its untagged versions.
    }

    @KafkaMessage(type = MessageType.DATA, versions = "0-1", flexible = "0+")
    record Reused(@KafkaField(tag = 0) int tax) {
    //                              ^ [TagTaken] Tag 0 is already used by Retired.discount. Keep it on the released field, and give the new field `tag = 1`.
        @KafkaRetired
        record Retired(@KafkaField(tag = 0) int discount) {}
    }
}
