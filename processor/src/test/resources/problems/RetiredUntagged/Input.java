package org.example;

import dev.wirecord.annotation.*;

class Input {

    @KafkaMessage(type = MessageType.DATA, versions = "0-1", flexible = "1+")
    record Order() {
        @KafkaRetired
        record Retired(
                int discount,
                //  ^ [RetiredUntagged] Retired.discount has no tag, so it must keep its position. Add `after` with the name of the untagged component before it, or `after = ""` if it was the first.
                @KafkaField(versions = "0+", tagged = "1+", tag = 0) int tip) {}
                //                                    ^ [RetiredUntagged] Retired.tip is not tagged in version 0 of Input.Order, so it must keep its position. Add `after` with the name of the untagged component before it, or `after = ""` if it was the first.
    }

    @KafkaMessage(type = MessageType.DATA, versions = "0-1", flexible = "0+")
    record Reused(@KafkaField(tag = 0) int tax) {
    //                              ^ [TagTaken] Tag 0 is already used by Retired.discount. Keep it on the released field, and give the new field `tag = 80502`.
        @KafkaRetired
        record Retired(@KafkaField(tag = 0) int discount) {}
    }
}
