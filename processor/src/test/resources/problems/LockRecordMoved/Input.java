package org.example;

import dev.wirecord.annotation.*;

class Input {

    @KafkaEvent(byName = false)
    record Refund(long cents) {}
 // ^ note [LockRecordMoved] dev.wirecord.processor.problem.MovedMessage is now in a dependency, so its block in wire.lock is no longer checked. Move the block to the wire lock of that module, in place of any that a build has written there.
}
