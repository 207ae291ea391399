package dev.wirecord.jmh.value;

import com.google.protobuf.ByteString;
import dev.wirecord.jmh.value.CompactInvoice.Cents;
import dev.wirecord.jmh.value.CompactInvoice.Micros;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.UUID;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;

/** The encodings of {@link InvoiceIssued} whose sizes the manual compares. */
@SuppressWarnings("EnumOrdinal") // Protobuf encodes an enum as its number.
enum InvoiceSizes {
    DEFAULTS,
    COMPACT,
    BY_NAME,
    PROTOBUF,
    JACKSON;

    private static final int BATCHES = 10;
    private static final int BATCH_RECORDS = 100;

    private byte[] encode(InvoiceIssued invoice) {
        return switch (this) {
            case DEFAULTS -> InvoiceIssuedCodec.INSTANCE.encodeWithVersion(invoice, 1);
            case COMPACT -> CompactInvoiceCodec.INSTANCE.encodeWithVersion(CompactInvoice.of(invoice), 1);
            case BY_NAME -> NamedInvoiceCodec.INSTANCE.encodeWithVersion(NamedInvoice.of(invoice), 1);
            case PROTOBUF -> toProtobuf(invoice).toByteArray();
            case JACKSON -> JacksonFormats.write(invoice);
        };
    }

    /** Returns the mean size of a value. */
    long raw() {
        Events events = new Events();
        long total = 0;
        for (int i = 0; i < BATCHES * BATCH_RECORDS; i++) {
            total += encode(events.invoiceIssued()).length;
        }
        return Math.round((double) total / (BATCHES * BATCH_RECORDS));
    }

    /** Returns the size of a zstd batch, divided by its number of records. */
    long inZstdBatch() {
        Events events = new Events();
        long total = 0;
        for (int batch = 0; batch < BATCHES; batch++) {
            SimpleRecord[] records = new SimpleRecord[BATCH_RECORDS];
            Arrays.setAll(records, i -> new SimpleRecord(0L, encode(events.invoiceIssued())));
            total += MemoryRecords.withRecords(Compression.zstd().build(), records)
                    .sizeInBytes();
        }
        return Math.round((double) total / (BATCHES * BATCH_RECORDS));
    }

    static Proto.InvoiceIssued toProtobuf(InvoiceIssued invoice) {
        Proto.InvoiceIssued.Builder builder = Proto.InvoiceIssued.newBuilder()
                .setId(bytes(invoice.id()))
                .setNumber(invoice.number())
                .setIssuedAt(Micros.toWire(invoice.issuedAt()))
                .setDueOn(Math.toIntExact(invoice.dueOn().toEpochDay()))
                .setState(invoice.state().ordinal())
                .setSeller(toProtobuf(invoice.seller()))
                .setBuyer(toProtobuf(invoice.buyer()))
                .setTotal(Cents.toWire(invoice.total()));
        if (invoice.orderId() != null) {
            builder.setOrderId(bytes(invoice.orderId()));
        }
        if (invoice.paidAt() != null) {
            builder.setPaidAt(Micros.toWire(invoice.paidAt()));
        }
        invoice.charges().forEach(charge -> builder.addCharges(toProtobuf(charge)));
        return builder.build();
    }

    private static Proto.InvoiceIssued.Party.Builder toProtobuf(InvoiceIssued.Party party) {
        Proto.InvoiceIssued.Party.Builder builder =
                Proto.InvoiceIssued.Party.newBuilder().setId(bytes(party.id())).setName(party.name());
        return party.account() == null ? builder : builder.setAccount(party.account());
    }

    private static Proto.InvoiceIssued.Charge.Builder toProtobuf(InvoiceIssued.Charge charge) {
        Proto.InvoiceIssued.Charge.Builder builder = Proto.InvoiceIssued.Charge.newBuilder()
                .setProductId(bytes(charge.productId()))
                .setRate(Cents.toWire(charge.rate()))
                .setQuantity(charge.quantity())
                .setAmount(Cents.toWire(charge.amount()));
        for (InvoiceIssued.Levy levy : charge.levies()) {
            builder.addLevies(Proto.InvoiceIssued.Levy.newBuilder()
                    .setDuty(levy.duty().ordinal())
                    .setPercent(Cents.toWire(levy.percent()))
                    .setAmount(Cents.toWire(levy.amount())));
        }
        return charge.deliveredAt() == null ? builder : builder.setDeliveredAt(Micros.toWire(charge.deliveredAt()));
    }

    private static ByteString bytes(UUID id) {
        return ByteString.copyFrom(ByteBuffer.allocate(2 * Long.BYTES)
                .putLong(id.getMostSignificantBits())
                .putLong(id.getLeastSignificantBits())
                .array());
    }
}
