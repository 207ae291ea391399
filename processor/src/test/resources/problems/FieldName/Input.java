package org.example;

import dev.wirecord.annotation.KafkaField;
import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.MessageType;

class Input {

    @KafkaMessage(apiKey = 1000, versions = "0-4")
    record QuotaRequest(
            int timeout$ms,
            //  ^ [FieldName] The name of a field must be ASCII letters and digits, starting with a letter, but was "Timeout$ms". Write `@KafkaField(name = "TimeoutMs")`.
            @KafkaField(name = "3rd party") int thirdParty,
            //                 ^ [FieldName] The name of a field must be ASCII letters and digits, starting with a letter, but was "3rd party". Write `name = "Name"`.
            @KafkaField(versions = "1+") int größe$) {}
         // ^ [FieldName] The name of a field must be ASCII letters and digits, starting with a letter, but was "Grosse$". Write `name = "Grosse"`.
}
