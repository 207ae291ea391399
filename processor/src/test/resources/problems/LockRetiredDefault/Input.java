package org.example;

import dev.wirecord.annotation.*;

class Input {

    @KafkaMessage(type = MessageType.DATA, versions = "1", flexible = "0+")
    record Order() {
        @KafkaRetired
        record Retired(@KafkaField(after = "") byte status) {}
        //                                          ^ [LockRetiredDefault] Retired.status is retired, so it is written as its default, but released programs reject that value for "Status int8 1+ as enum". Give it a `defaultValue` that they accept, or move it back. If the locked layout was never deployed or stored, restore wire.lock from your last release, or delete it before your first release, and run a clean build.
        //                                          ^ note [LockBytesChange] Retired.status is retired, so it is written as its default, which released programs then read. A program that reads a stored value and writes it again can now change its bytes, which breaks keys and foreign-key joins.
    }
}
