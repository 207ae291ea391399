package org.example.billing;

import dev.wirecord.annotation.EntityType;
import dev.wirecord.annotation.KafkaField;
import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.MessageType;
import dev.wirecord.codec.KafkaRequest;
import java.math.BigDecimal;
import java.time.Duration;

/** Charges a customer, and names the topic for the receipt. */
@KafkaMessage(apiKey = 1003, type = MessageType.REQUEST, versions = "0-1", flexible = "0+")
public record ChargeRequest(
        @KafkaField(entityType = EntityType.TOPIC_NAME) String topic,
        BigDecimal amount,
        Currency currency,
        Payment payment,
        @KafkaField(versions = "1+", defaultValue = "PT30S") Duration timeout)
        implements KafkaRequest<ChargeResponse> {}
