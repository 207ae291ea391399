package org.example;

import dev.wirecord.annotation.*;

class Input {

    @KafkaEvent(byName = true)
    record Order(String id) {}
 // ^ [LockFieldRequired] qty was removed from Order, but is never null in released programs, so they would read a value that nobody wrote, such as 0 or false. Restore it, and keep setting it while they use it. If this class only reads or forwards the event, change the line of Qty in the block of org.example.Input.Order in wire.lock to `Qty struct 1+ tag 912927 nullable 1+ required removed default null`, so that its TaggedFields keep the value. If no program uses the field, declare `@KafkaRetired record Retired(@KafkaField(tag = 912927) Integer qty) {}` in Order instead. If the locked layout was never deployed or stored, restore wire.lock from your last release, or delete it before your first release, and run a clean build. If this corrects a copy of another service's event, name the original with `copyOf` instead.
}
