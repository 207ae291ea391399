package dev.wirecord.properties;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.error.CorruptBatchException;
import dev.wirecord.explain.Explainer;
import dev.wirecord.explain.MessageTree;
import dev.wirecord.io.ByteWriter;
import dev.wirecord.record.Compression;
import dev.wirecord.record.Record;
import dev.wirecord.record.RecordBatch;
import dev.wirecord.record.RecordBatchBuilder;
import dev.wirecord.record.RecordHeader;
import dev.wirecord.record.Records;
import dev.wirecord.schema.FieldSchema;
import dev.wirecord.schema.MessageSchema;
import dev.wirecord.schema.MessageType;
import dev.wirecord.schema.ScalarType;
import dev.wirecord.schema.StructSchema;
import dev.wirecord.schema.Versions;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.Test;

/** Batches of every compression that were changed, with their checksum or under a right one. */
class BatchesTest {

    /** What the checksum of a batch covers begins here, and it stands in the four bytes before. */
    private static final int COVERED_FROM = 21;

    private static final MessageSchema FIELD_OF_RECORDS = new MessageSchema(
            "Batches",
            MessageType.DATA,
            MessageSchema.NO_API_KEY,
            Versions.parse("0"),
            Versions.NONE,
            List.of(),
            false,
            StructSchema.of("Batches", FieldSchema.of("Records", ScalarType.RECORDS)),
            "");

    private final Explainer explainer = new Explainer(CodecRegistry.of());

    @Test
    void whatIsReadIsWrittenToTheSameRecords() {
        Cases.check(3_000, each -> {
            Compression compression = each.of(List.of(Compression.values()));
            byte[] bytes = ChangedBytes.of(batch(each.random(), compression), each.random());
            if (each.random().nextBoolean()) {
                seal(bytes);
            }
            each.input(compression + " batch", bytes);
            List<Record> read = new ArrayList<>();
            String damage = each.measured(bytes.length, () -> damage(bytes, read));
            assertEquals(!damage.isEmpty(), isDamaged(each, bytes), "whether the explainer sees: " + damage);
            // Times before 1970 are read, as Kafka does, and not written.
            boolean isWritable = !read.isEmpty() && read.stream().allMatch(record -> record.timestamp() >= 0);
            if (damage.isEmpty() && isWritable) {
                assertEquals(text(read), text(written(read)));
            }
        });
    }

    private static byte[] batch(Random random, Compression compression) {
        RecordBatchBuilder builder =
                new RecordBatchBuilder().compression(compression).baseOffset(random.nextInt(100));
        if (random.nextInt(4) == 0) {
            builder.producer(random.nextInt(9), (short) random.nextInt(9), random.nextInt(9));
        }
        for (int records = 1 + random.nextInt(5); records > 0; records--) {
            List<RecordHeader> headers =
                    random.nextInt(3) > 0 ? List.of() : List.of(RecordHeader.of("h", bytes(random)));
            builder.append(1_700_000_000_000L + random.nextInt(1000), bytes(random), bytes(random), headers);
        }
        ByteWriter out = new ByteWriter();
        builder.writeTo(out);
        return out.toByteArray();
    }

    private static byte[] bytes(Random random) {
        byte[] bytes = new byte[random.nextInt(20)];
        random.nextBytes(bytes);
        return random.nextInt(5) == 0 ? null : bytes;
    }

    private static void seal(byte[] bytes) {
        if (bytes.length > COVERED_FROM) {
            CRC32C checksum = new CRC32C();
            int end = Math.min(
                    bytes.length,
                    Math.max(COVERED_FROM, 12 + ByteBuffer.wrap(bytes).getInt(8)));
            checksum.update(bytes, COVERED_FROM, end - COVERED_FROM);
            ByteBuffer.wrap(bytes).putInt(COVERED_FROM - 4, (int) checksum.getValue());
        }
    }

    /** Why the bytes are refused; empty when they are read. */
    private static String damage(byte[] bytes, List<Record> read) {
        try {
            for (RecordBatch batch : Records.of(bytes)) {
                for (Record record : batch) {
                    record.headers();
                    read.add(record);
                }
            }
            return "";
        } catch (CorruptBatchException e) {
            return e.getMessage();
        }
    }

    private boolean isDamaged(Case each, byte[] bytes) throws Exception {
        byte[] body = ByteBuffer.allocate(4 + bytes.length)
                .putInt(bytes.length)
                .put(bytes)
                .array();
        MessageTree tree = each.measured(body.length, () -> explainer.body(FIELD_OF_RECORDS, 0, body));
        return !tree.failures().isEmpty();
    }

    private static Iterable<Record> written(List<Record> records) {
        RecordBatchBuilder builder = new RecordBatchBuilder();
        for (Record record : records) {
            builder.append(record.timestamp(), record.key(), record.value(), record.headers());
        }
        return builder.build().iterator().next();
    }

    private static String text(Iterable<Record> records) {
        StringBuilder text = new StringBuilder();
        for (Record record : records) {
            text.append(record.timestamp()).append(' ').append(hex(record.key()));
            text.append('=').append(hex(record.value()));
            record.headers().forEach(header -> text.append(' ').append(header));
            text.append('\n');
        }
        return text.toString();
    }

    private static String hex(ByteBuffer bytes) {
        if (bytes == null) {
            return "null";
        }
        byte[] copy = new byte[bytes.remaining()];
        bytes.duplicate().get(copy);
        return HexFormat.of().formatHex(copy);
    }
}
