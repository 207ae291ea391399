package dev.wirecord.jmh;

import dev.wirecord.annotation.KafkaEvent;
import dev.wirecord.codec.CodecEntry;
import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.codec.MessageCodec;
import dev.wirecord.schema.MessageType;
import dev.wirecord.serde.WirecordSerde;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.Warmup;

/** Measures a serde from configs that lists 20 classes, beside the codec alone, for a small event. */
@State(Scope.Thread)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
@Warmup(iterations = 60)
public class SerdeConfigs {

    private static final int CLASSES = 20;
    private static final int HEADERS = 20;
    private static final int SLOTS = 256;

    /** What the serde has to look up for each record. */
    public enum Lookup {
        /** The class, in a topic without its own entry. */
        TYPE_HEADER,
        /** Whether a listed topic stays in the previous format. */
        FALLBACK_TOPICS,
        /** The class of a listed topic that is also the default class, for a record with 20 headers. */
        LISTED_TOPIC,
        /** The default class, by its type id, in a topic without its own entry. */
        DEFAULT_CLASS
    }

    /** The event. */
    @KafkaEvent(byName = true)
    @SuppressWarnings("wirecord") // A benchmark has no wire lock.
    public record Refund(
            UUID id,
            String orderId,
            String customer,
            BigDecimal amount,
            String currency,
            Instant at,
            int items,
            boolean isPartial) {}

    @Param
    public Lookup lookup;

    private final MessageCodec<Refund> codec = SerdeConfigs_RefundCodec.INSTANCE;
    private final WirecordSerde<Refund> serde = new WirecordSerde<>();
    private final Refund[] values = new Refund[SLOTS];
    private final ByteBuffer[] stored = new ByteBuffer[SLOTS];
    private final Headers fetchedHeaders = new RecordHeaders();
    private String topic;
    private int slot;

    @Setup(Level.Trial)
    public void setUp() {
        Map<String, Object> configs = new HashMap<>(
                switch (lookup) {
                    case TYPE_HEADER -> Map.of(WirecordSerde.VALUE_TYPE_HEADER_CONFIG, "true");
                    case FALLBACK_TOPICS ->
                        Map.of(
                                WirecordSerde.VALUE_FALLBACK_TOPICS_CONFIG, "legacy",
                                WirecordSerde.VALUE_FALLBACK_FORMAT_CONFIG, "json",
                                WirecordSerde.VALUE_FALLBACK_DESERIALIZER_CONFIG, StringDeserializer.class.getName());
                    case LISTED_TOPIC, DEFAULT_CLASS ->
                        Map.of(WirecordSerde.VALUE_CLASS_CONFIG, Refund.class.getName());
                });
        configs.put(WirecordSerde.VALUE_TOPICS_CONFIG, entries());
        serde.configure(configs, /* isKey= */ false);
        boolean isListed = lookup == Lookup.FALLBACK_TOPICS || lookup == Lookup.LISTED_TOPIC;
        topic = isListed ? "shop.order-refunds" : "shop.audit-events";
        for (int i = 0; lookup == Lookup.LISTED_TOPIC && i < HEADERS; i++) {
            fetchedHeaders.add("trace-" + i, new byte[8]);
        }
        for (int i = 0; i < SLOTS; i++) {
            values[i] = new Refund(
                    new UUID(i, -i),
                    "O-" + 7919 * i,
                    "customer-" + i,
                    BigDecimal.valueOf(199L * i, 2),
                    "EUR",
                    Instant.ofEpochMilli(1_767_225_600_000L + 977L * i),
                    i % 7,
                    i % 3 == 0);
            stored[i] = ByteBuffer.wrap(serde.serializer().serialize(topic, fetchedHeaders, values[i]));
            if (!values[i].equals(serde.deserializer().deserialize(topic, fetchedHeaders, stored[i]))) {
                throw new IllegalStateException("round trip of " + values[i] + " returned another value");
            }
        }
    }

    private static List<String> entries() {
        List<String> entries = new ArrayList<>(List.of("shop.order-refunds:" + Refund.class.getName()));
        for (CodecEntry entry : CodecRegistry.load().entries()) {
            if (entries.size() < CLASSES
                    && entry.type() == MessageType.DATA
                    && entry.recordName().startsWith(SerdeConfigs.class.getPackageName())
                    && !entry.name().equals("Refund")) {
                entries.add("topic" + entries.size() + ":" + entry.recordName() + ":"
                        + entry.versions().lowest());
            }
        }
        if (entries.size() < CLASSES) {
            throw new IllegalStateException("expected " + CLASSES + " classes, but found " + entries.size());
        }
        return entries;
    }

    @Benchmark
    public byte[] serializeOurs() {
        return serde.serializer().serialize(topic, new RecordHeaders(), values[slot++ & (SLOTS - 1)]);
    }

    @Benchmark
    public byte[] serializeBaseline() {
        return codec.encodeWithVersion(values[slot++ & (SLOTS - 1)], 1);
    }

    @Benchmark
    public Refund deserializeOurs() {
        return serde.deserializer().deserialize(topic, fetchedHeaders, stored[slot++ & (SLOTS - 1)]);
    }

    @Benchmark
    public Refund deserializeBaseline() {
        return codec.decodeWithVersion(stored[slot++ & (SLOTS - 1)].array());
    }
}
