package org.example;

import dev.wirecord.annotation.*;

class Input {

    @KafkaEvent(byName = false)
    static final class Key {
        final String value;
                  // ^ [ClassConstructorChanges] Decoding calls Key(String), which sets value to `"order-" + value`, so a decoded value would differ from the stored one. Write `this.value = value;` in that constructor, and compute the argument in its callers or in a static factory method. If the difference is intended, write `@SuppressWarnings("wirecord")` on value.

        Key(String value) {
            this.value = "order-" + value;
        }
    }
}
