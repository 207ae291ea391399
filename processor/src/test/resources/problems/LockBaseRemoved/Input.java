package org.example;

import dev.wirecord.annotation.*;

class Input {

    @KafkaEvent(byName = true)
    record Order() {}
 // ^ [LockBaseRemoved] org.example.Input.Order.Note was removed, so its stored values are no longer read. If another field replaces it, restore it and keep both; see "Move or widen a field" in the manual's events.md. If the change is deliberate, add a new line to wire.overrides: `org.example.Input.Order.Note: <reason>`.
 // ^ note [LockBaseFound] This build compares the wire lock with src/test/resources/problems/LockBaseRemoved/wire.lock.base, which check-lock.sh has written, and updates nothing. If that script is no longer running, delete that file and the others whose names start with it.
}
