package dev.wirecord.jmh.cost;

import com.google.protobuf.ByteString;
import dev.wirecord.jmh.value.Proto.InvoiceIssued;
import java.io.IOException;

/** Serializes and deserializes the invoice of {@link StartSerde} with Protobuf. */
final class StartProtobuf {

    private StartProtobuf() {}

    public static void main(String[] args) throws IOException {
        ByteString id = ByteString.copyFrom(new byte[16]);
        InvoiceIssued.Party party =
                InvoiceIssued.Party.newBuilder().setId(id).setName("shop").build();
        InvoiceIssued.Charge charge = InvoiceIssued.Charge.newBuilder()
                .setProductId(id)
                .setRate(1999)
                .setQuantity(1)
                .setAmount(1999)
                .addLevies(InvoiceIssued.Levy.newBuilder()
                        .setDuty(1)
                        .setPercent(1999)
                        .setAmount(1999))
                .build();
        InvoiceIssued invoice = InvoiceIssued.newBuilder()
                .setId(id)
                .setNumber("17")
                .setIssuedAt(1_000_000)
                .setDueOn(1)
                .setState(1)
                .setSeller(party)
                .setBuyer(party)
                .addCharges(charge)
                .setTotal(1999)
                .build();

        InvoiceIssued decoded = InvoiceIssued.parseFrom(invoice.toByteArray());

        if (!decoded.getNumber().equals("17")) {
            throw new IllegalStateException("the decoded invoice must have the number 17");
        }
        StartEmpty.awaitMeasurement();
    }
}
