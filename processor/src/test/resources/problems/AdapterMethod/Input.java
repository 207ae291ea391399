package org.example;

import dev.wirecord.annotation.*;
import java.util.*;

class Input {

    @KafkaMessage(type = MessageType.DATA, versions = "0-1", flexible = "1+")
    record Order(
            @KafkaField(adapter = Empty.class) List<Locale> locales,
            //                         ^ [AdapterMethod] Adapter Input.Empty has no static toWire for List<Locale>. Declare `static W toWire(Locale value)` and `static Locale fromWire(W wire)` in it.
            @KafkaField(adapter = OneWay.class) Locale locale,
            //                          ^ [AdapterMethod] Adapter Input.OneWay has no fromWire that reverses its toWire. Declare `static Locale fromWire(String wire)` in it.
            @KafkaField(adapter = Untyped.class) Locale untyped,
            //                           ^ [AdapterMethod] Adapter Input.Untyped has no toWire with a supported return type, such as String, long or a record. Declare `static String toWire(Locale value)` and `static Locale fromWire(String wire)` in it.
            @KafkaField(adapter = Hidden.class) Locale hidden) {}
            //                          ^ [RecordOutOfReach] Generated code cannot use fromWire, because it is private. Remove `private` from fromWire.

    interface Empty {}

    interface OneWay { static String toWire(Locale value) { return ""; } }

    interface Untyped { static Object toWire(Locale value) { return ""; } }

    interface Hidden {
        static String toWire(Locale value) { return ""; }

        private static Locale fromWire(String wire) { return Locale.ROOT; }
    }
}
