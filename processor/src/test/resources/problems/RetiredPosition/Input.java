package org.example;

import dev.wirecord.annotation.*;

class Input {

    @KafkaEvent(byName = false)
    record Order(
            @KafkaField(after = "") int id,
            //                  ^ [RetiredPosition] `after` cannot place id: it is not in a @KafkaRetired record. Remove `after`.
            @KafkaField(tag = 0) int tip) {
        @KafkaRetired
        record Retired(
                @KafkaField(after = "id") int first,
                @KafkaField(after = "id") int second,
                //                  ^ [RetiredPosition] `after` cannot place Retired.second: Retired.first has the same position. On the later of the two, name the earlier one.
                @KafkaField(after = "tip") int afterTag,
                //                  ^ [RetiredPosition] `after` cannot place Retired.afterTag: Order has no untagged component "tip". Name the untagged component before it, or write `after = ""` if it was the first.
                @KafkaField(after = "number") int misspelled,
                //                  ^ [RetiredPosition] `after` cannot place Retired.misspelled: Order has no untagged component "number". Name the untagged component before it, or write `after = ""` if it was the first.
                @KafkaField(after = "circular") int circular,
                //                  ^ [RetiredPosition] `after` cannot place Retired.circular: the field that it names has no position either. Name the untagged component before it, or write `after = ""` if it was the first.
                @KafkaField(after = "first", tag = 1) int tagged) {}
                //                  ^ [RetiredPosition] `after` cannot place Retired.tagged: it is tagged in all of its versions. Remove `after`.
    }
}
