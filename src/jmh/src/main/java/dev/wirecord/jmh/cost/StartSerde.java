package dev.wirecord.jmh.cost;

import dev.wirecord.jmh.value.InvoiceIssued.Charge;
import dev.wirecord.jmh.value.InvoiceIssued.Duty;
import dev.wirecord.jmh.value.InvoiceIssued.Levy;
import dev.wirecord.jmh.value.InvoiceIssued.Party;
import dev.wirecord.jmh.value.InvoiceIssued.State;
import dev.wirecord.jmh.value.NamedInvoice;
import dev.wirecord.serde.WirecordSerde;
import java.io.IOException;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.UUID;

/** Creates a serde, and serializes and deserializes one invoice by name. */
final class StartSerde {

    private StartSerde() {}

    public static void main(String[] args) throws IOException {
        UUID id = new UUID(1, 2);
        BigDecimal amount = BigDecimal.valueOf(1999, 2);
        Party party = new Party(id, "shop", null);
        Charge charge = new Charge(id, null, amount, 1, amount, List.of(new Levy(Duty.EXCISE, amount, amount)));
        NamedInvoice invoice = new NamedInvoice(
                id,
                null,
                "17",
                Instant.ofEpochSecond(1),
                LocalDate.ofEpochDay(1),
                null,
                State.ISSUED,
                party,
                party,
                List.of(charge),
                amount);

        WirecordSerde<NamedInvoice> serde = WirecordSerde.of(NamedInvoice.class);
        byte[] bytes = serde.serializer().serialize("invoices", invoice);
        NamedInvoice decoded = serde.deserializer().deserialize("invoices", bytes);

        // A record's equals would add the bootstrap of its method handles to the measurement.
        if (decoded == null || !decoded.number().equals("17")) {
            throw new IllegalStateException("the decoded invoice must have the number 17");
        }
        StartEmpty.awaitMeasurement();
    }
}
