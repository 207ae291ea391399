package dev.wirecord.jmh.value;

import dev.wirecord.annotation.KafkaEvent;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** A nested event that consists mostly of ids, times, decimals and enums. */
@KafkaEvent(byName = false)
public record InvoiceIssued(
        UUID id,
        @Nullable UUID orderId,
        String number,
        Instant issuedAt,
        LocalDate dueOn,
        @Nullable Instant paidAt,
        State state,
        Party seller,
        Party buyer,
        List<Charge> charges,
        BigDecimal total) {

    public enum State {
        DRAFT,
        ISSUED,
        PARTIALLY_PAID,
        PAID,
        OVERDUE
    }

    public enum Duty {
        VALUE_ADDED,
        EXCISE,
        RECYCLING
    }

    public record Party(UUID id, String name, @Nullable Long account) {}

    public record Charge(
            UUID productId,
            @Nullable Instant deliveredAt,
            BigDecimal rate,
            int quantity,
            BigDecimal amount,
            List<Levy> levies) {}

    public record Levy(Duty duty, BigDecimal percent, BigDecimal amount) {}
}
