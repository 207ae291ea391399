package org.example;

import dev.wirecord.annotation.*;
import dev.wirecord.type.*;
import java.util.*;

class Input {

    @KafkaMessage(type = MessageType.DATA, versions = "0", adapters = {LongText.class, Trimmed.class})
    record Order(
            List<String> notes,
            //           ^ [AdapterConflict] The adapters LongText and Input.Trimmed both convert String. Remove one from `adapters`, or choose one with `@KafkaField(adapter = ...)` on notes.
            @KafkaField(adapter = Trimmed.class) String chosen) {}

    static final class Trimmed {
        static String toWire(String value) {
            return value.trim();
        }

        static String fromWire(String wire) {
            return wire;
        }
    }
}
