package org.example.orders;

import dev.wirecord.annotation.KafkaField;
import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.MessageType;
import dev.wirecord.type.ExactDuration;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A request in a package that NullAway checks although it is not {@code @NullMarked}. */
@KafkaMessage(
        apiKey = 1002,
        type = MessageType.REQUEST,
        versions = "0-1",
        flexible = "0+",
        adapters = ExactDuration.class)
public record PlaceOrderRequest(
        String item,
        Map<String, Integer> options,
        List<Line> lines,
        @KafkaField(versions = "1+") Optional<String> comment,
        @KafkaField(tag = 0) Duration timeout) {

    /** A line, which gets an index. */
    public record Line(@KafkaField(mapKey = true) String sku, int count) {}
}
