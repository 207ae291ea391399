package org.example;

import dev.wirecord.annotation.*;

class Input {

    @KafkaEvent(byName = false)
    record Order(int id) {}
 // ^ [EventWithoutLock] These events have no wire lock, so an edit could swap or lose stored values without a compile error. Only the main sources of a Maven or Gradle module get one by default. Pass `-Awirecord.lock=<file>` to the compiler, build before you edit an event, and commit the file. In Gradle, also add `outputs.upToDateWhen { false }` to the compile task. If you keep no values, pass `-Awirecord.lock=none` instead.

    @KafkaEvent(byName = false)
    record Refund(int id) {}
}
