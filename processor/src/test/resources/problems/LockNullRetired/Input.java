package org.example;

import dev.wirecord.annotation.*;
import java.util.List;

class Input {

    @KafkaEvent(byName = false)
    record Order(int id) {
        Order {
            id = Math.abs(id);
        }

        @KafkaRetired
        record Retired(@SuppressWarnings("wirecord")
                       @KafkaField(tag = 0) List<String> labels) {}
                                                      // ^ note [LockNullRetired] Retired.labels is retired, so released programs read it as null, and Order has its own canonical constructor. If they reject null, they stop at every new value: move it back until all of them accept null.
    }
}
