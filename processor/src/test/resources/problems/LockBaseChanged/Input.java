package org.example;

import dev.wirecord.annotation.*;

class Input {

    @KafkaEvent(byName = true)
    record Order() {}
 // ^ [LockBaseChanged] The lock of the base commit has the field Note in org.example.Input.Order, but your wire.lock has lost it, probably after a revert or a merge. Stored values could then be lost or misread. Run `git checkout <base commit> -- wire.lock` in its directory, and then a clean build, which keeps what was released or shows how to make your edit. If the change is deliberate, add a new line to wire.overrides: `org.example.Input.Order.Note: <reason>`.
 // ^ note [LockBaseFound] This build compares the wire lock with src/test/resources/problems/LockBaseChanged/wire.lock.base, which check-lock.sh has written, and updates nothing. If that script is no longer running, delete that file and the others whose names start with it.
}
