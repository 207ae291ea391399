package org.example;

import dev.wirecord.annotation.*;

class Input {

    @KafkaEvent(byName = true)
    record Order(@KafkaField(defaultValue = "5") int qty) {}
 // ^ [LockBaseDefault] Stored values that lack org.example.Input.Order.Qty read as 1 with the base lock, but would now read as 5. Restore its default and its line in the wire lock. If the change is deliberate, add a new line to wire.overrides: `org.example.Input.Order.Qty: <reason>`.
 // ^ note [LockBaseFound] This build compares the wire lock with src/test/resources/problems/LockBaseDefault/wire.lock.base, which check-lock.sh has written, and updates nothing. If that script is no longer running, delete that file and the others whose names start with it.
}
