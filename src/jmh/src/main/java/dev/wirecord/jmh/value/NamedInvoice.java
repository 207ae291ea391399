package dev.wirecord.jmh.value;

import dev.wirecord.annotation.KafkaEvent;
import dev.wirecord.jmh.value.InvoiceIssued.Charge;
import dev.wirecord.jmh.value.InvoiceIssued.Party;
import dev.wirecord.jmh.value.InvoiceIssued.State;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** An {@link InvoiceIssued} that is stored by name. */
@KafkaEvent(byName = true)
public record NamedInvoice(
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

    static NamedInvoice of(InvoiceIssued invoice) {
        return new NamedInvoice(
                invoice.id(),
                invoice.orderId(),
                invoice.number(),
                invoice.issuedAt(),
                invoice.dueOn(),
                invoice.paidAt(),
                invoice.state(),
                invoice.seller(),
                invoice.buyer(),
                invoice.charges(),
                invoice.total());
    }
}
