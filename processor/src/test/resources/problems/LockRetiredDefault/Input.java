package org.example;

import dev.wirecord.annotation.*;

class Input {

    @KafkaEvent(byName = false)
    record Order() {
        @KafkaRetired
        record Retired(@KafkaField(after = "") byte status) {}
        //                                          ^ [LockRetiredDefault] Retired.status is retired, so it is written as its default, but released programs reject that value for "Status int8 1+ as enum". Give it a `defaultValue` that they accept, or move it back. If org.example.Input.Order itself was never released, you can delete its block from wire.lock, but values that are already stored may then be misread. For an unreleased field, or if nothing is released yet, see "Undo an unreleased edit" in the manual's lock.md.
        //                                          ^ note [LockBytesChange] Retired.status is retired, so it is written as its default, which released programs then read. A program that reads a stored value and writes it again can now change its bytes, which breaks keys and foreign-key joins.
    }
}
