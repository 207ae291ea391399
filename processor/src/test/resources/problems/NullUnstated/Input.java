package org.example;

import dev.wirecord.annotation.KafkaMessage;
import org.jspecify.annotations.Nullable;

class Input {

    @KafkaMessage(apiKey = 1000, flexible = "0+")
    record QuotaRequest(
            @Nullable String name,
            //               ^ [NullUnstated] name is @Nullable, but cannot be encoded as null, so a null would fail the call. If it is not released, write `@KafkaField(nullable = "0+", defaultValue = "null")` on it. Otherwise remove `@Nullable`, which keeps its bytes.
            Integer neverNull) {}
}
