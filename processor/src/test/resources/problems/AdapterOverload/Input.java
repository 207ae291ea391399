package org.example;

import dev.wirecord.annotation.*;
import java.util.*;

class Input {

    @KafkaMessage(type = MessageType.DATA, versions = "0")
    record Price(
            @KafkaField(adapter = Texts.class) Currency currency,
            //                         ^ [AdapterOverload] Adapter Input.Texts has no fromWire that reverses its toWire(Currency), and cannot have one beside `Locale fromWire(String)`. Move toWire(Currency) to a second adapter, declare `static Currency fromWire(String wire)` there, and name that class in the field's `adapter` or add it to `adapters`.
            @KafkaField(adapter = Untyped.class) Locale locale) {}
            //                           ^ [AdapterOverload] Adapter Input.Untyped has no fromWire that reverses its toWire(Locale), and cannot have one beside `Object fromWire(String)`. Replace that method with `static Locale fromWire(String wire)`.

    interface Texts {
        static String toWire(Locale locale) { return locale.toLanguageTag(); }
        static Locale fromWire(String tag) { return Locale.forLanguageTag(tag); }
        static String toWire(Currency currency) { return currency.getCurrencyCode(); }
    }

    interface Untyped {
        static String toWire(Locale locale) { return locale.toLanguageTag(); }
        static Object fromWire(String tag) { return Locale.forLanguageTag(tag); }
    }
}
