package org.example;

import dev.wirecord.annotation.*;

class Input {

    @KafkaEvent(byName = true)
    record Order(int count) {}
 // ^ [LockByName] Order is locked without `byName = true`, and the two formats cannot read each other's values. Restore the attribute, and declare another event for a new topic. Or, if it was never released, delete the block of org.example.Input.Order in the wire lock.
}
