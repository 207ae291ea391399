package org.example;

import dev.wirecord.annotation.*;

class Input {

    @KafkaEvent(byName = true)
    record Order() {}
 // ^ note [LockBaseUnlocked] org.example.Input.Order has versions 1-2 in the base lock, but the wire lock now has 1. If this is a revert or a rename and not a deliberate removal, restore its block: a later edit could give the same versions another layout.
}
