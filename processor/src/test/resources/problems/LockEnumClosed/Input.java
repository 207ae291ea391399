package org.example;

import dev.wirecord.annotation.*;

class Input {

    @KafkaEvent(byName = false)
    record Order(
 // ^ [LockOutOfDate] The wire lock src/test/resources/problems/LockEnumClosed/wire.lock is out of date for org.example.Input.Order. Run a clean build in the default mode, `update`, and commit the file.
            Status status) {}
            //     ^ note [LockEnumClosed] status has a new constant, but is not an OpenEnum, so released programs read it as their fallback, and cannot rewrite values that have it. Upgrade them before you write it, and wrap the enum in an `OpenEnum`, which keeps its bytes.

    enum Status { NEW, PAID, @KafkaUnknown UNKNOWN }
}
