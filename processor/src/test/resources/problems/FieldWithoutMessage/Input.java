package org.example;

import dev.wirecord.annotation.*;

class Input {

    @SuppressWarnings("wirecord")
    record Audit(@KafkaField(versions = "1+") int id) {}

    record Order(@KafkaField(versions = "1+") int id) {}
 // ^ note [FieldWithoutMessage] Order has @KafkaField, but no codec is generated, because this module has no message or event. Add @KafkaMessage or @KafkaEvent to the outermost record, or @KafkaStruct if the message is in another module. If a record is valid only within its message or event, as with its `adapters`, write `@SuppressWarnings("wirecord")` on each record with @KafkaField instead.

    record Refund(@KafkaField(versions = "1+") int id) {}
}
