package org.example;

import dev.wirecord.annotation.*;

class Input {

    @KafkaEvent(byName = false)
    record Order(
 // ^ [LockAnnotationChanged] This record is locked as a @KafkaMessage, and @KafkaEvent gives it other bytes: an event is flexible, starts at version 1, and has nullable references and exact times. Restore @KafkaMessage, and declare a new record for the new format. If the locked layout was never deployed or stored, restore wire.lock from your last release, or delete it before your first release, and run a clean build.
            String customer) {}
}
