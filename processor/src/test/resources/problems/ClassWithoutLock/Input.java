package org.example;

import dev.wirecord.annotation.*;

class Input {

    @KafkaEvent
    static class Order {
        // ^ warning [ClassWithoutLock] Order is stored without a wire lock, so adding, removing or renaming a field would make stored values unreadable without a compile error. Pass `-Awirecord.lock=<file>`, and commit the file.
        String id;
    }

    @KafkaEvent
    @SuppressWarnings("wirecord")
    static class Draft {
        String id;
    }
}
