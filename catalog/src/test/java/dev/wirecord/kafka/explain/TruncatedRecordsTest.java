package dev.wirecord.kafka.explain;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.error.MalformedMessageException.Kind;
import dev.wirecord.explain.Explainer;
import dev.wirecord.explain.Failure;
import dev.wirecord.explain.FieldValues;
import dev.wirecord.explain.MessageNode;
import dev.wirecord.explain.MessageTree;
import dev.wirecord.kafka.KafkaCodecs;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.apache.kafka.common.record.internal.CompressionType;
import org.apache.kafka.common.record.internal.MemoryRecordsBuilder;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A message that ends in a records field has the complete records in its tree, and no failure but the truncation. */
class TruncatedRecordsTest {

    private static final List<String> VALUES = List.of("<0>", "<1>", "<2>", "<3>", "<4>", "<5>");

    private final CodecRegistry registry = CodecRegistry.of(new KafkaCodecs());

    /** Returns two batches of kafka-clients, with three values each. */
    private static ByteBuffer batches(int magic, CompressionType compression) {
        ByteBuffer both = ByteBuffer.allocate(1000);
        for (List<String> values : List.of(VALUES.subList(0, 3), VALUES.subList(3, 6))) {
            MemoryRecordsBuilder builder = KafkaRecords.builder(magic, compression);
            values.forEach(value -> builder.append(magic == 0 ? -1 : 1000, null, value.getBytes(ISO_8859_1)));
            both.put(builder.build().buffer());
        }
        return both.flip();
    }

    /** Returns a Fetch response up to the end of its first records field. */
    private byte[] body(int magic, CompressionType compression) {
        ByteBuffer batches = batches(magic, compression);
        String field = ISO_8859_1.decode(batches.duplicate()).toString();
        byte[] body = KafkaRecords.fetched(registry, "t", batches);
        return Arrays.copyOf(body, new String(body, ISO_8859_1).indexOf(field) + field.length());
    }

    private MessageTree explain(byte[] body, int length) {
        MessageTree tree = new Explainer(registry)
                .body(registry.response(1).schema(), KafkaRecords.FETCH_VERSION, Arrays.copyOf(body, length));
        Explained.requireTiled(tree.root());
        assertEquals(
                List.of(Kind.TRUNCATED),
                tree.failures().stream().map(Failure::kind).distinct().toList(),
                "length " + length);
        return tree;
    }

    private static List<String> values(MessageTree tree) {
        return KafkaRecords.records(tree.root())
                .map(record -> (ByteBuffer) record.child("value").orElseThrow().value())
                .map(value -> ISO_8859_1.decode(value.duplicate()).toString())
                .toList();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2})
    void everyTruncationHasExactlyTheCompleteRecords(int magic) {
        byte[] body = body(magic, CompressionType.NONE);
        String text = new String(body, ISO_8859_1);
        // In magic 2, the header count follows the value.
        int afterValue = magic == 2 ? 1 : 0;
        for (int length = 0; length <= body.length; length++) {
            List<String> complete = new ArrayList<>();
            for (String value : VALUES) {
                if (text.indexOf(value) + value.length() + afterValue <= length) {
                    complete.add(value);
                }
            }

            assertEquals(complete, values(explain(body, length)), "length " + length);
        }
    }

    @Test
    void onlyCompleteBatchesAreDecompressed() {
        byte[] body = body(2, CompressionType.GZIP);

        MessageTree tree = explain(body, body.length - 10);

        assertEquals(VALUES.subList(0, 3), values(tree));
        assertEquals(
                List.of("not decompressed, because it is truncated"),
                tree.root()
                        .walk()
                        .filter(node -> node.name().equals("rest"))
                        .map(MessageNode::note)
                        .toList());
    }

    @Test
    void aTruncatedFieldHasNoValue() {
        byte[] body = body(2, CompressionType.NONE);

        MessageTree tree = explain(body, body.length - 10);

        Failure failure = tree.failure();
        assertEquals("responses[0].partitions[0].records", failure.path());
        FieldValues partition = (FieldValues) tree.root()
                .walk()
                .filter(node -> node.path().equals("responses[0].partitions[0]"))
                .findFirst()
                .orElseThrow()
                .value();
        assertEquals(0, partition.get("PartitionIndex"));
        assertFalse(partition.fields().containsKey("Records"));
    }
}
