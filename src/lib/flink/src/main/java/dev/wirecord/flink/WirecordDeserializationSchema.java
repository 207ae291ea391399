package dev.wirecord.flink;

import dev.wirecord.error.UnknownApiException;
import dev.wirecord.serde.WirecordDeserializer;
import java.io.IOException;
import org.apache.flink.api.common.serialization.DeserializationSchema;
import org.apache.flink.api.common.typeinfo.TypeInformation;
import org.apache.flink.metrics.Counter;
import org.apache.kafka.common.errors.SerializationException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The format for a source: reads every version of a record, as {@link WirecordDeserializer} does. A tombstone emits nothing,
 * and an unreadable record fails the job unless it is {@linkplain #skippingUnreadable skipped}.
 *
 * <p>This schema sees only the value. For keys, tombstones, offsets or a dead letter topic, use a
 * {@code WirecordDeserializer} in a custom {@code KafkaRecordDeserializationSchema}.
 *
 * @param <T> the record
 */
public final class WirecordDeserializationSchema<T> implements DeserializationSchema<T> {

    private static final long serialVersionUID = 1L;
    private static final Logger LOG = LoggerFactory.getLogger(WirecordDeserializationSchema.class);

    private final WirecordDeserializer<T> deserializer;
    private final TypeInformation<T> type;
    private final boolean skipsUnreadable;

    private transient @Nullable Counter skippedMetric;
    private transient long skipped;

    private WirecordDeserializationSchema(
            WirecordDeserializer<T> deserializer, TypeInformation<T> type, boolean skipsUnreadable) {
        this.deserializer = deserializer;
        this.type = type;
        this.skipsUnreadable = skipsUnreadable;
    }

    /**
     * Returns a schema for a record. It produces the {@link WirecordTypeInfo} of the record's {@code TypeInfoFactory}, or
     * else {@link WirecordTypeInfo#of(Class)}.
     *
     * @throws UnknownApiException if the class has no generated codec
     */
    public static <T> WirecordDeserializationSchema<T> of(Class<T> recordType) {
        WirecordDeserializer<T> deserializer = WirecordDeserializer.of(recordType);
        // Streams of one record can only be united if their types are equal, version range included.
        TypeInformation<T> declared = TypeInformation.of(recordType);
        return new WirecordDeserializationSchema<>(
                deserializer,
                declared instanceof WirecordTypeInfo ? declared : WirecordTypeInfo.of(recordType),
                /* skipsUnreadable= */ false);
    }

    /**
     * Returns a schema that drops unreadable records, including those of a version that the record lacks. It counts them in
     * the metric {@code numUnreadableRecords}, and logs a warning for the first, second, fourth, eighth and so on.
     */
    public WirecordDeserializationSchema<T> skippingUnreadable() {
        return new WirecordDeserializationSchema<>(deserializer, type, /* skipsUnreadable= */ true);
    }

    @Override
    public void open(InitializationContext context) {
        if (skipsUnreadable) {
            skippedMetric = context.getMetricGroup().counter("numUnreadableRecords");
        }
    }

    /**
     * Returns the value, or null for a tombstone or a skipped record.
     *
     * @throws IOException if the record is unreadable and not skipped; its cause is the codec's or the constructor's
     *     exception
     */
    @Override
    public @Nullable T deserialize(byte @Nullable [] message) throws IOException {
        try {
            return deserializer.deserialize(null, message);
        } catch (SerializationException e) {
            if (!skipsUnreadable) {
                throw new IOException(e.getMessage(), e.getCause());
            }
            if (skippedMetric != null) {
                skippedMetric.inc();
            }
            // A topic full of foreign data must not flood the log.
            if (Long.bitCount(++skipped) == 1) {
                LOG.warn("Skipped an unreadable record ({} so far). {}", skipped, e.getMessage());
            }
            return null;
        }
    }

    @Override
    public boolean isEndOfStream(T nextElement) {
        return false;
    }

    @Override
    public TypeInformation<T> getProducedType() {
        return type;
    }
}
