package org.example;

import dev.wirecord.annotation.*;

class Input {

    @KafkaEvent(byName = false)
    record Order(
 // ^ [LockAnnotationChanged] This record is locked as a @KafkaMessage, and @KafkaEvent gives it other bytes: an event is flexible, starts at version 1, and has nullable references and exact times. Restore @KafkaMessage, and declare a new record for the new format. If org.example.Input.Order itself was never released, you can delete its block from wire.lock, but values that are already stored may then be misread. For an unreleased field, or if nothing is released yet, see "Undo an unreleased edit" in the manual's lock.md.
            String customer) {}
}
