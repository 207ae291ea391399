package org.example;

import dev.wirecord.annotation.*;

class Input {

    static class Item {
        public String name;
    }

    static class Book extends Item {}

    record Cart(java.util.List<Item> items, @SuppressWarnings("wirecord") Item gift, Book book) {}
                                  // ^ note [ClassHasSubclass] Item has the subclass Book, whose instances encoding would reject. Declare this field with a sealed type or, if it never holds a subclass, write `@SuppressWarnings("wirecord")` on it.

    @KafkaEvent(byName = true)
    record Order(Cart cart) {}
}
