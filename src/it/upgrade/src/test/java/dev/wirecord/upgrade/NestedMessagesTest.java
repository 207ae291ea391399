package dev.wirecord.upgrade;

import dev.wirecord.codec.MessageCodec;
import dev.wirecord.explain.Explainer;
import dev.wirecord.explain.NodeKind;
import dev.wirecord.explain.SmallestMessage;
import dev.wirecord.record.RecordBatchBuilder;
import dev.wirecord.schema.MessageSchema;
import dev.wirecord.schema.MessageType;
import dev.wirecord.schema.ScalarType;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Covers the tables with which the explainer finds messages inside bytes fields and records. */
class NestedMessagesTest {

    /** The topics of Kafka's internal records, by the last part of their Java package. */
    private static final Map<String, String> TOPICS = Map.of(
            "group", "__consumer_offsets",
            "transaction", "__transaction_state",
            "share", "__share_group_state",
            "metadata", "__cluster_metadata",
            "storage", "__remote_log_metadata");

    private static final byte METADATA_FRAME_VERSION = 1;

    @Test
    void everyBytesFieldCarriesAKnownMessageOrIsReviewed() {
        Map<?, ?> table =
                (Map<?, ?>) Internals.field(Internals.load("dev.wirecord.explain.CarriedMessages"), "MESSAGES");

        ReviewedList.named("opaque-bytes")
                .assertEqualTo(
                        Catalog.INSTANCE.fields().stream()
                                .filter(field -> field.holds(ScalarType.BYTES))
                                .map(field -> field.message().name() + "." + SchemaNamesTest.decapitalize(field.name()))
                                .filter(field -> !table.containsKey(field))
                                .collect(Collectors.toSet()),
                        Sources.RUNTIME + "explain/CarriedMessages.java",
                        "add these bytes fields if they contain a Kafka message");
    }

    @Test
    void everyCoordinatorRecordIsFoundInItsTopic() {
        ManualWork.assertNone(
                Sources.RUNTIME + "explain/CoordinatorRecords.java",
                "assign these records to their topics",
                unexplained(Set.of(MessageType.COORDINATOR_KEY, MessageType.COORDINATOR_VALUE)));
    }

    @Test
    void everyMetadataRecordIsFoundInItsTopic() {
        ManualWork.assertNone(
                Sources.RUNTIME + "explain/MetadataRecords.java",
                "assign these records to their topics",
                unexplained(Set.of(MessageType.METADATA)));
    }

    private static Set<String> unexplained(Set<MessageType> types) {
        Set<String> unexplained = new TreeSet<>();
        Catalog catalog = Catalog.INSTANCE;
        Explainer explainer = new Explainer(catalog.registry());
        for (MessageCodec<?> codec : catalog.codecs()) {
            if (types.contains(codec.type())) {
                String module = codec.recordType().getPackageName().replaceFirst(".*\\.", "");
                String topic = TOPICS.getOrDefault(module, "a topic that NestedMessagesTest lacks");
                if (explainer
                        .batches(batch(codec.schema()), topic)
                        .root()
                        .walk()
                        .noneMatch(node -> node.kind() == NodeKind.NESTED_MESSAGE
                                && node.name().equals(codec.name()))) {
                    unexplained.add(codec.name() + " (" + topic + ")");
                }
            }
        }
        return unexplained;
    }

    private static ByteBuffer batch(MessageSchema message) {
        int version = message.versions().lowest();
        byte[] body = SmallestMessage.body(message, version);
        byte[] type = {0, (byte) message.apiKey()};
        RecordBatchBuilder batch = new RecordBatchBuilder();
        switch (message.type()) {
            case COORDINATOR_KEY -> batch.append(1, concat(type, body), null);
            case COORDINATOR_VALUE -> batch.append(1, type, concat(new byte[] {0, (byte) version}, body));
            default ->
                batch.append(1, null, concat(new byte[] {METADATA_FRAME_VERSION, type[1], (byte) version}, body));
        }
        return batch.build().buffer();
    }

    private static byte[] concat(byte[] prefix, byte[] body) {
        return ByteBuffer.allocate(prefix.length + body.length)
                .put(prefix)
                .put(body)
                .array();
    }
}
