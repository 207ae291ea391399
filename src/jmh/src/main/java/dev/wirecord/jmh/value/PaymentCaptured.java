package dev.wirecord.jmh.value;

import dev.wirecord.annotation.KafkaEvent;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** A flat event of identifiers and amounts. */
@KafkaEvent
public record PaymentCaptured(
        UUID eventId,
        String orderId,
        Instant capturedAt,
        Method method,
        OrderPlaced.Currency currency,
        BigDecimal amount,
        @Nullable BigDecimal fee,
        String reference,
        Integer attempt) {

    public enum Method {
        CARD,
        BANK_TRANSFER,
        WALLET,
        GIFT_CARD
    }
}
