package org.example;

import dev.wirecord.annotation.*;

class Input {

    @KafkaEvent(byName = false)
    record Refund(long cents) {}
 // ^ [LockNotApplied] The messages of this compilation are not locked, because all blocks of src/test/resources/problems/LockNotApplied/wire.lock belong to records on the class path, such as dev.wirecord.processor.problem.MovedMessage. If those records have moved, move their blocks to the wire lock of their module. Otherwise pass this module its own `-Awirecord.lock=<file>`. If you keep no values of its events, pass `-Awirecord.lock=none` instead.
}
