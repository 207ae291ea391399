package org.example;

import dev.wirecord.annotation.*;

class Input {

    @interface JsonValue {}

    enum Status {
 // ^ note [ByNameJsonValue] Status is stored by the names of its constants, not by its @JsonValue, so every copy needs the same names. To confirm that, write `@SuppressWarnings("wirecord")` on it.
        OPEN;

        @JsonValue
        String label() {
            return "open";
        }
    }

    @KafkaEvent(byName = true)
    record Order(Status status) {}
}
