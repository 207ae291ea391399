package org.example.billing;

import dev.wirecord.annotation.KafkaField;
import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.MessageType;
import dev.wirecord.conversation.KafkaError;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A response whose error fields are recognized by type, and whose other fields reject a struct of defaults. */
@KafkaMessage(apiKey = 1003, type = MessageType.RESPONSE, versions = "0-1", flexible = "0+")
public record ChargeResponse(
        KafkaError outcome,
        List<KafkaError> causes,
        Status status,
        Currency currency,
        Payment payment,
        Map<String, Integer> fees,
        @KafkaField(versions = "1+") Optional<Payment> refund,
        @KafkaField(tag = 0) KafkaError warning) {}
