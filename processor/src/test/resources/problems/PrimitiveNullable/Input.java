package org.example;

import dev.wirecord.annotation.KafkaField;
import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.MessageType;
import java.util.List;

class Input {

    @KafkaMessage(apiKey = 1000, versions = "0-4")
    record QuotaRequest(
            @KafkaField(nullable = "0+") int timeoutMs,
            //                     ^ [PrimitiveNullable] timeoutMs is an int, which cannot be null. Remove `nullable`. To allow null in an unreleased field, keep it and change the type to Integer.
            @KafkaField(versions = "1+", nullable = "1+") boolean all,
            //                                      ^ [PrimitiveNullable] all is a boolean, which cannot be null. Remove `nullable`. To allow null in an unreleased field, keep it and change the type to Boolean.
            @KafkaField(nullable = "0+") List<Integer> allowed) {}
}
