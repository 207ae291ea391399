package org.example;

import dev.wirecord.annotation.*;

class Input {

    @KafkaEvent(byName = true)
    record Order() {}
 // ^ [LockBaseUnlocked] org.example.Input.Order has versions 1-2 in the base lock, but the wire lock now has 1. If this is a revert or a rename and not a deliberate removal, restore its block: a later edit could give the same versions another layout. If the change is deliberate, add a new line to wire.overrides: `org.example.Input.Order: <reason>`.
 // ^ note [LockBaseFound] This build compares the wire lock with src/test/resources/problems/LockBaseUnlocked/wire.lock.base, which check-lock.sh has written, and updates nothing. If that script is no longer running, delete that file and the others whose names start with it.
}
