package org.example;

import dev.wirecord.annotation.*;

class Input {

    @KafkaEvent
    @SuppressWarnings("wirecord")
    record Audit(int id) {}

    @KafkaEvent
    record Order(int id) {}
 // ^ note [EventWithoutLock] The events of this compilation have no wire lock, so an edit can make stored values unreadable without a compile error. Pass `-Awirecord.lock=<file>`, and commit the file.

    @KafkaEvent
    record Refund(int id) {}
}
