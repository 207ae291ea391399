package org.example;

import dev.wirecord.annotation.*;

class Input {

    @KafkaMessage(type = MessageType.DATA, versions = "0")
    record Order(
            Payment payment) {}
            //      ^ [AdapterIgnored] Payment has the adapter Input.Mask, but here the annotation of Order decides its bytes, so the adapter would not be used. Add Input.Mask to the `adapters` of Order or, if the field was released without it, write `@SuppressWarnings("wirecord")` on payment.

    @KafkaMessage(type = MessageType.DATA, versions = "0", adapters = Mask.class)
    record Payment(Card card) {}

    record Card(String number) {}

    static class Mask {
        static String toWire(Card card) { return card.number().substring(12); }
        static Card fromWire(String wire) { return new Card(wire); }
    }
}
