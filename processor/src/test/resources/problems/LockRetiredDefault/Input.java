package org.example;

import dev.wirecord.annotation.*;

class Input {

    @KafkaEvent
    record Order() {
        @KafkaRetired
        record Retired(@KafkaField(after = "") byte status) {}
        //                                          ^ [LockRetiredDefault] Retired.status is retired, so it is written as its default, but released programs reject that value for "Status int8 1+ as enum". Give it a `defaultValue` that they accept, or move it back. If it was never released, restore the block of org.example.Input.Order in the wire lock from the last release, or delete the block to start again.
        //                                          ^ note [LockBytesChange] Retired.status is retired, so it is written as its default, which released programs then read. A stored value may fail to decode or change its bytes when it is rewritten, which breaks keys and foreign-key joins.
    }
}
