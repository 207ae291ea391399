package dev.wirecord.jmh.value;

import dev.wirecord.annotation.KafkaCode;
import dev.wirecord.annotation.KafkaEvent;
import dev.wirecord.annotation.KafkaField;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** {@link InvoiceIssued}, declared for size: with enum codes, required fields, and adapters to cents and microseconds. */
@KafkaEvent(
        byName = false,
        adapters = {CompactInvoice.Cents.class, CompactInvoice.Micros.class})
public record CompactInvoice(
        @KafkaField(nullable = "none") UUID id,
        @Nullable UUID orderId,
        String number,
        @KafkaField(nullable = "none") Instant issuedAt,
        @KafkaField(nullable = "none") LocalDate dueOn,
        @Nullable Instant paidAt,
        @KafkaField(nullable = "none") State state,
        @KafkaField(nullable = "none") Party seller,
        @KafkaField(nullable = "none") Party buyer,
        List<Charge> charges,
        @KafkaField(nullable = "none") BigDecimal total) {

    public enum State {
        @KafkaCode(0)
        DRAFT,
        @KafkaCode(1)
        ISSUED,
        @KafkaCode(2)
        PARTIALLY_PAID,
        @KafkaCode(3)
        PAID,
        @KafkaCode(4)
        OVERDUE
    }

    public enum Duty {
        @KafkaCode(0)
        VALUE_ADDED,
        @KafkaCode(1)
        EXCISE,
        @KafkaCode(2)
        RECYCLING
    }

    public record Party(
            @KafkaField(nullable = "none") UUID id,
            String name,
            @Nullable Long account) {}

    public record Charge(
            @KafkaField(nullable = "none") UUID productId,
            @Nullable Instant deliveredAt,
            @KafkaField(nullable = "none") BigDecimal rate,
            int quantity,
            @KafkaField(nullable = "none") BigDecimal amount,
            List<Levy> levies) {}

    public record Levy(
            @KafkaField(nullable = "none") Duty duty,
            @KafkaField(nullable = "none") BigDecimal percent,
            @KafkaField(nullable = "none") BigDecimal amount) {}

    /** Stores an amount with two decimal places, up to about 21 million. */
    static final class Cents {
        private Cents() {}

        static int toWire(BigDecimal amount) {
            return amount.movePointRight(2).intValueExact();
        }

        static BigDecimal fromWire(int cents) {
            return BigDecimal.valueOf(cents, 2);
        }
    }

    /** Stores a time as microseconds since 1970. */
    static final class Micros {
        private Micros() {}

        static long toWire(Instant time) {
            return ChronoUnit.MICROS.between(Instant.EPOCH, time);
        }

        static Instant fromWire(long micros) {
            return Instant.EPOCH.plus(micros, ChronoUnit.MICROS);
        }
    }

    static CompactInvoice of(InvoiceIssued invoice) {
        return new CompactInvoice(
                invoice.id(),
                invoice.orderId(),
                invoice.number(),
                invoice.issuedAt(),
                invoice.dueOn(),
                invoice.paidAt(),
                State.valueOf(invoice.state().name()),
                of(invoice.seller()),
                of(invoice.buyer()),
                invoice.charges().stream().map(CompactInvoice::of).toList(),
                invoice.total());
    }

    private static Party of(InvoiceIssued.Party party) {
        return new Party(party.id(), party.name(), party.account());
    }

    private static Charge of(InvoiceIssued.Charge charge) {
        return new Charge(
                charge.productId(),
                charge.deliveredAt(),
                charge.rate(),
                charge.quantity(),
                charge.amount(),
                charge.levies().stream()
                        .map(levy -> new Levy(Duty.valueOf(levy.duty().name()), levy.percent(), levy.amount()))
                        .toList());
    }
}
