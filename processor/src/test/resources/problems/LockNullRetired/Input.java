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
        record Retired(@KafkaField(tag = 0) List<String> labels) {}
                                                      // ^ note [LockBytesChange] Retired.labels is retired, so released programs read it as null in every new value. If their constructor or other code rejects null, move it back until all of them accept null. A program that reads a stored value and writes it again can now change its bytes, which breaks keys and foreign-key joins.
                                                      // ^ note [LockNullRetired] Retired.labels is retired, so released programs read it as null, and Order has its own canonical constructor. If they reject null, they stop at every new value: move it back until all of them accept null.
    }
}
