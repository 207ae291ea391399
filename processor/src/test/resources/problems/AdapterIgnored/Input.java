package org.example;

import dev.wirecord.annotation.*;
import dev.wirecord.type.*;
import java.time.Instant;

class Input {

    @KafkaMessage(type = MessageType.DATA, versions = "0", adapters = LongText.class)
    record Order(
            Payment payment) {}
            //      ^ note [AdapterIgnored] Payment has the adapter ExactInstant, but here the annotation of Order decides its bytes. Add ExactInstant to the `adapters` of Order, unless the field was released without it.

    @KafkaMessage(type = MessageType.DATA, versions = "0", adapters = {LongText.class, ExactInstant.class})
    record Payment(String note, Instant at) {}
}
