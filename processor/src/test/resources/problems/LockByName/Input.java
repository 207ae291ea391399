package org.example;

import dev.wirecord.annotation.*;

class Input {

    @KafkaEvent(byName = true)
    record Order(int count) {}
 // ^ [LockByName] Order is locked with `byName = false`, and the two formats cannot read each other's values. Restore the attribute, and declare another event for a new topic. If org.example.Input.Order itself was never released, you can delete its block from wire.lock, but values that are already stored may then be misread. For an unreleased field, or if nothing is released yet, see "Undo an unreleased edit" in the manual's lock.md.
}
