package org.example;

import dev.wirecord.annotation.KafkaField;
import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.KafkaStruct;
import dev.wirecord.annotation.MessageType;

class Input {

    @KafkaMessage(apiKey = 1000, versions = "1-4")
    record QuotaRequest(
            Entry first,
            //    ^ [StructVersions] Entry exists only in versions 2+, but this field needs it in versions 1-4 of Input.QuotaRequest. Write `versions = "1+"` on the struct. If the field is new, start it in an unreleased version.
            @KafkaField(versions = "2+") Entry second,
            @KafkaField(versions = "1-2") Entry third) {}
            //                     ^ [StructVersions] Entry exists only in versions 2+, but this field needs it in versions 1-2 of Input.QuotaRequest. Write `versions = "1+"` on the struct. If the field is new, start it in an unreleased version.

    @KafkaStruct(versions = "2+")
    record Entry(int id) {}
}
