package dev.wirecord.net.filter;

import dev.wirecord.codec.MessageCodec;
import dev.wirecord.net.internal.fetch.TopicKey;
import dev.wirecord.plan.FieldPlan;
import dev.wirecord.plan.FieldWalk;
import dev.wirecord.plan.MessagePlan;
import dev.wirecord.plan.Selector;
import dev.wirecord.schema.ScalarType;
import dev.wirecord.type.Uuids;
import java.nio.ByteBuffer;
import java.util.Comparator;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.ObjIntConsumer;
import org.jspecify.annotations.Nullable;

/** Reads the batch headers of a Produce request, or the error codes of its response, without decoding the message. */
final class ProduceWalk extends FieldWalk<ProduceWalk.Role> {

    /** Comparable, so that hash maps stay fast if a client chooses colliding keys. */
    record Partition(TopicKey topic, int index) implements Comparable<Partition> {

        private static final Comparator<Partition> ORDER =
                Comparator.comparing(Partition::topic).thenComparingInt(Partition::index);

        @Override
        public int compareTo(Partition other) {
            return ORDER.compare(this, other);
        }
    }

    /** The first batch of a partition in a request. The producer id is negative unless the producer is idempotent. */
    record Batch(Partition partition, long producerId, short epoch, int baseSequence, int checksum) {

        boolean isIdempotent() {
            return producerId >= 0;
        }
    }

    enum Role {
        TOPIC_NAME,
        TOPIC_ID,
        PARTITION,
        RECORDS,
        ERROR_CODE
    }

    // Offsets in a record batch. Formats 0 and 1 have their magic byte at the same offset, after their checksum.
    private static final int LEGACY_CHECKSUM_OFFSET = 12;
    private static final int PRODUCER_ID_OFFSET = 43;
    private static final int MAGIC_END = 17;
    private static final int HEADER_BYTES = 61;

    private static final Selector<Role> FIELDS = (message, struct, field) -> roleOf(field);

    private final Consumer<Batch> batches;
    private final ObjIntConsumer<Partition> errorCodes;

    private TopicKey topic = TopicKey.of(Uuids.ZERO);
    private int partition;

    private ProduceWalk(
            MessagePlan plan, ByteBuffer frame, Consumer<Batch> batches, ObjIntConsumer<Partition> errorCodes) {
        super(plan.openFrame(frame));
        this.batches = batches;
        this.errorCodes = errorCodes;
    }

    /**
     * Passes on the first batch of each partition.
     *
     * @throws dev.wirecord.error.KafkaCodecException if the request is malformed
     */
    static void forEachBatch(Request produce, Consumer<Batch> action) {
        MessageCodec<?> codec = produce.codecs().guards().byName().request(produce.apiKey());
        MessagePlan plan = MessagePlan.of(codec, produce.apiVersion());
        new ProduceWalk(plan, produce.frame(), action, (partition, code) -> {}).walkAll(plan, FIELDS);
    }

    /**
     * Passes on the error code of each partition.
     *
     * @throws dev.wirecord.error.KafkaCodecException if the response is malformed
     */
    static void forEachErrorCode(Request produce, Response response, ObjIntConsumer<Partition> action) {
        MessageCodec<?> codec = produce.codecs().guards().byName().response(produce.apiKey());
        MessagePlan plan = MessagePlan.of(codec, produce.apiVersion());
        new ProduceWalk(plan, response.frame(), batch -> {}, action).walkAll(plan, FIELDS);
    }

    /** Selects by type and depth, because a fork's records may have other names than Kafka's. */
    private static @Nullable Role roleOf(FieldPlan field) {
        if (field.isArray() || field.index() < 0 || !(field.valueType() instanceof ScalarType type)) {
            return null;
        }
        long depth = field.path().chars().filter(c -> c == '.').count();
        if (depth == 1 && field.index() == 0) {
            return type == ScalarType.STRING ? Role.TOPIC_NAME : type == ScalarType.UUID ? Role.TOPIC_ID : null;
        }
        if (depth == 2 && field.index() == 0) {
            return type == ScalarType.INT32 ? Role.PARTITION : null;
        }
        if (depth == 2 && field.index() == 1) {
            return type == ScalarType.RECORDS ? Role.RECORDS : type == ScalarType.INT16 ? Role.ERROR_CODE : null;
        }
        return null;
    }

    @Override
    protected boolean visit(Role role, FieldPlan field, int structStart) {
        switch (role) {
            case TOPIC_NAME -> topic = new TopicKey(Objects.requireNonNullElse(field.readString(in), ""), Uuids.ZERO);
            case TOPIC_ID -> topic = TopicKey.of(in.readUuid());
            case PARTITION -> partition = in.readInt32();
            case ERROR_CODE -> errorCodes.accept(new Partition(topic, partition), in.readInt16());
            case RECORDS -> {
                int outer = in.narrow(Math.max(field.readLength(in), 0));
                if (in.remaining() >= MAGIC_END) {
                    batches.accept(readBatch());
                }
                in.widen(outer);
            }
        }
        return true;
    }

    private Batch readBatch() {
        Partition key = new Partition(topic, partition);
        int start = in.position();
        boolean hasHeader = in.remaining() >= HEADER_BYTES;
        in.skip(LEGACY_CHECKSUM_OFFSET);
        int legacyChecksum = in.readInt32();
        if (in.readInt8() < 2 || !hasHeader) {
            return new Batch(key, -1, (short) -1, -1, legacyChecksum);
        }
        int checksum = in.readInt32();
        in.skip(start + PRODUCER_ID_OFFSET - in.position());
        long producerId = (long) in.readInt32() << 32 | Integer.toUnsignedLong(in.readInt32());
        return new Batch(key, producerId, in.readInt16(), in.readInt32(), checksum);
    }
}
