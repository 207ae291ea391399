package org.example;

import dev.wirecord.annotation.KafkaField;
import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.MessageType;

class Input {

    @KafkaMessage(apiKey = 1000, versions = "0-4", flexible = "none")
    record QuotaRequest(
            @KafkaField(versions = "2+", nullable = "0-1") String name,
            //                                      ^ warning [NullableNever] `nullable` has no effect, because it is "0-1", but the field has versions 2+. Remove `nullable`. Write "2+" only if those versions are unreleased.
            @KafkaField(versions = "0-2", nullable = "2+") String overlapping) {}
}
