package org.example;

import dev.wirecord.annotation.*;
import java.util.List;

class Input {

    @KafkaEvent
    static class Order {
        private final List<String> lines = List.of();
                                // ^ [ClassFieldUnsettable] lines of Order cannot be set. Remove `final` and add the setter `public void setLines(List<String>)`, or a public constructor with a parameter of the same name and type for each field without a setter.
        private String id;
                    // ^ [ClassFieldUnsettable] id of Order cannot be set. Add the setter `public void setId(String)`, or a public constructor with a parameter of the same name and type for each field without a setter.

        List<String> getLines() {
            return lines;
        }

        String getId() {
            return id;
        }

        void setId(String id) throws Exception {}
    }
}
