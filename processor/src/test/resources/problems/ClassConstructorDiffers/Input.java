package org.example;

import dev.wirecord.annotation.*;

class Input {

    @interface JsonCreator {}

    static class Key {
        // ^ note [ClassConstructorDiffers] The codec calls Key(String), but Jackson calls Key(), so a decoded value may differ from that of JSON. Check that the former assigns its arguments unchanged, and write `@SuppressWarnings("wirecord")` on the class.
        String value;

        private Key() {}

        Key(String value) {
            this.value = "order-" + value;
        }
    }

    static class Total {
        // ^ note [ClassConstructorDiffers] The codec calls Total(), but Jackson calls Total.of(long), so a decoded value may differ from that of JSON. Check that the former assigns its arguments unchanged, and write `@SuppressWarnings("wirecord")` on the class.
        long cents;

        @JsonCreator
        static Total of(long euros) {
            return new Total();
        }
    }

    @KafkaEvent(byName = false)
    record Order(Key key, Total total) {}
}
