package org.example;

import dev.wirecord.annotation.KafkaField;
import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.MessageType;

class Input {

    @KafkaMessage(apiKey = 900, type = MessageType.REQUEST, versions = "0-4")
    record QuotaRequest(@KafkaField(versions = "3+") Outer outer) {}

    record Outer(
            @KafkaField(versions = "0-2") Inner inner,
            //                     ^ [StructNever] inner is never encoded, because it has versions 0-2, but the enclosing record has only versions 3-4 of Input.QuotaRequest. Remove the component if no other message uses it. Write "3+" only if those versions are unreleased.
            @KafkaField(versions = "0-3") Inner other) {}

    record Inner(int id) {}
}
