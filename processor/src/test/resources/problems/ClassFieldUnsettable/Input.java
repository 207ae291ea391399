package org.example;

import dev.wirecord.annotation.*;
import java.util.List;

class Input {

    enum Status { NEW }

    @KafkaEvent(byName = false)
    static class Order {
        private final String key = String.valueOf(System.nanoTime());
                          // ^ [ClassFieldUnsettable] key of Order cannot be set, because it is final. Remove `final` and assign it in setKey(..), or add a public constructor with a parameter of the same name and type for each field without a setter.
        private final List<String> lines;
                                // ^ [ClassFieldUnsettable] lines of Order cannot be set, because it is final. Remove `final` and add the setter `public void setLines(List<String>)`, or add a public constructor with a parameter of the same name and type for each field without a setter.
        final Status status;
                  // ^ [ClassFieldUnsettable] status of Order cannot be set, because it is final. Remove `final`, or add a public constructor with a parameter of the same name and type for each field without a setter.
        private String id;
                    // ^ [ClassFieldUnsettable] id of Order cannot be set, because setId(..) throws a checked exception. Remove its `throws` clause, or add a public constructor with a parameter of the same name and type for each field without a setter.
        private Long total;
                  // ^ [ClassFieldUnsettable] total of Order cannot be set, because setTotal(..) takes long and not Long. Give both the same type, or add a public constructor with a parameter of the same name and type for each field without a setter.
        private int count;
                 // ^ [ClassFieldUnsettable] count of Order cannot be set. Add the setter `public void setCount(int)`, or add a public constructor with a parameter of the same name and type for each field without a setter.

        Order() {
            this(List.of(), Status.NEW);
        }

        Order(List<String> items, Status initial) {
            lines = List.copyOf(items);
            status = initial;
        }

        String getKey() { return key; }

        void setKey(String ignored) {}

        List<String> getLines() { return lines; }

        String getId() { return id; }

        void setId(String id) throws Exception {}

        Long getTotal() { return total; }

        void setTotal(long total) {}

        int getCount() { return count; }
    }
}
