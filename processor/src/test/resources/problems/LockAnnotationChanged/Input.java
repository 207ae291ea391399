package org.example;

import dev.wirecord.annotation.*;

class Input {

    @KafkaEvent
    record Order(
 // ^ [LockAnnotationChanged] This record is locked as a @KafkaMessage, and @KafkaEvent gives it other bytes: an event is flexible, starts at version 1, and has nullable references and exact times. Restore @KafkaMessage, and declare a new record for the new format. Or, if it was never released, delete the block of org.example.Input.Order in the wire lock.
            String customer) {}
}
