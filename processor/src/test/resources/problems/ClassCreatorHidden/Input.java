package org.example;

import dev.wirecord.annotation.*;

class Input {

    @interface JsonCreator {}

    @KafkaEvent(byName = false)
    static class Order {
        final String id;
        final int count;

        @JsonCreator
        private Order(String id, int count) {
             // ^ [ClassCreatorHidden] The codec cannot call Order(String, int), because it is not accessible. Remove `private`.
            this.id = id;
            this.count = count;
        }
    }
}
