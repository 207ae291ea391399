package org.example;

import dev.wirecord.annotation.*;
import java.util.HashMap;

class Input {

    @KafkaEvent
 // ^ [ClassShape] Base cannot be encoded, because it is abstract and not sealed. For several event types in one topic, declare it `sealed` and list its subclasses after `permits`; otherwise move @KafkaEvent to each subclass.
    abstract static class Base {}

    @KafkaEvent(byName = false)
    class Inner {}
 // ^ [ClassShape] Inner cannot be encoded, because it is an inner class. Declare it `static`.

    @SuppressWarnings("serial")
    static class Headers extends HashMap<String, String> {}

    static class Counter {
        private transient int count;
    }

    @KafkaEvent(byName = false)
    record Order(
            Headers headers,
                 // ^ [ClassShape] Headers cannot be encoded, because it extends java.util.HashMap, whose state would be lost. Hold that state in a field instead, or use an adapter: a class X with `static W toWire(Input.Headers)` and `static Input.Headers fromWire(W)` for a supported type W. Write `adapters = X.class` on the message, or `@KafkaField(adapter = X.class)` on the component.
            Counter counter) {}
                 // ^ [ClassShape] Counter cannot be encoded, because it keeps its state in transient fields, which would be lost. Remove `transient`, or use an adapter: a class X with `static W toWire(Input.Counter)` and `static Input.Counter fromWire(W)` for a supported type W. Write `adapters = X.class` on the message, or `@KafkaField(adapter = X.class)` on the component.

    @KafkaEvent(byName = false)
    static class Parcel {
        // ^ [ClassShape] Parcel cannot be encoded, because it has a field that obscures its nested type Size. Rename one of the two, or make the field private.
        enum Size { SMALL }

        Size Size;
    }
}
