package dev.wirecord.connect;

import static dev.wirecord.annotation.MessageType.DATA;

import dev.wirecord.annotation.KafkaCode;
import dev.wirecord.annotation.KafkaField;
import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.KafkaUnknown;
import dev.wirecord.annotation.WireType;
import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.codec.MessageCodec;
import dev.wirecord.explain.SchemaPrinter;
import dev.wirecord.schema.Versions;
import dev.wirecord.type.ExactInstant;
import dev.wirecord.type.LongText;
import dev.wirecord.type.OpenEnum;
import dev.wirecord.type.TaggedFields;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZonedDateTime;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** The records of the tests. Their generated codecs supply the expected bytes. */
final class Messages {

    private static final CodecRegistry REGISTRY = CodecRegistry.load();

    enum Status {
        @KafkaCode(0)
        NEW,
        @KafkaCode(1)
        PAID
    }

    sealed interface Payment {
        @KafkaCode(0)
        record Card(String token) implements Payment {}

        @KafkaCode(1)
        record Cash() implements Payment {}

        @KafkaUnknown
        record Other(TaggedFields fields) implements Payment {}
    }

    @KafkaMessage(type = DATA, versions = "0")
    record OrderKey(long id) {}

    /** The first generation of {@link Order}. */
    @KafkaMessage(type = DATA, versions = "0", flexible = "0+")
    record OldOrder(String customer, BigDecimal total, Instant placed, Status status) {}

    @KafkaMessage(type = DATA, versions = "0-1", flexible = "0+")
    record Order(
            String customer,
            BigDecimal total,
            Instant placed,
            Status status,
            @KafkaField(versions = "1+", defaultValue = "3") int priority,
            @KafkaField(tag = 0) String coupon) {}

    @KafkaMessage(type = DATA, versions = "0", flexible = "0+")
    record Refund(BigDecimal amount, Payment payment) {}

    @KafkaMessage(type = DATA, versions = "0", flexible = "0+")
    record Times(
            Instant millis,
            LocalDate day,
            Duration term,
            @KafkaField(adapter = ExactInstant.class) Instant exact,
            LocalDateTime local,
            LocalTime time,
            OffsetDateTime offset,
            ZonedDateTime zoned) {}

    @KafkaMessage(type = DATA, versions = "0", flexible = "0+")
    record Scalars(
            boolean flag,
            byte tiny,
            @KafkaField(type = WireType.UINT16) int port,
            float ratio,
            UUID id,
            ByteBuffer data,
            @KafkaField(adapter = LongText.class) String text,
            OpenEnum<Status> status,
            DayOfWeek weekday) {}

    record Line(String sku, Optional<BigDecimal> price) {}

    @KafkaMessage(type = DATA, versions = "0-1", flexible = "0+")
    record Containers(
            Optional<Instant> paid,
            @KafkaField(absent = "-1") OptionalInt epoch,

            @Nullable @KafkaField(nullable = "0+", defaultValue = "none")
            String note,

            List<Line> lines,
            Set<Status> history,
            Map<Status, Optional<Long>> counts,
            Map<LocalDate, List<String>> calendar,
            Map<ByteBuffer, Payment> payments,
            @KafkaField(versions = "1+") BigDecimal tip,
            @KafkaField(tag = 0) Line gift) {}

    @KafkaMessage(type = DATA, versions = "0")
    record Samples(List<Byte> values) {}

    record Marker() {}

    /** The types that Avro, Parquet or Flatten cannot take as they are. */
    @KafkaMessage(type = DATA, versions = "0-1", flexible = "0+")
    record Awkward(
            Payment payment,
            Optional<Marker> marker,
            Map<Integer, String> names,
            Map<Long, Map<Short, Boolean>> flags,
            Map<String, Marker> markers,
            Set<Payment> methods,
            TaggedFields unknown) {}

    private Messages() {}

    static String schemaText(Class<?> type) {
        return SchemaPrinter.print(REGISTRY.codec(type).schema());
    }

    /** Returns the bytes of a serializer with the range 0+. */
    @SuppressWarnings("unchecked") // the codec is that of the value's class
    static <T> byte[] bytes(T value) {
        MessageCodec<T> codec = REGISTRY.codec((Class<T>) value.getClass());
        return codec.encodeWithVersion(
                value, codec.lowestVersionIn(Versions.ALL).applyAsInt(value));
    }

    static WirecordConverter converter(Class<?> type, String... namesAndValues) {
        Map<String, String> configs = new HashMap<>(Map.of("schema.text", schemaText(type)));
        for (int i = 0; i < namesAndValues.length; i += 2) {
            configs.put(namesAndValues[i], namesAndValues[i + 1]);
        }
        WirecordConverter converter = new WirecordConverter();
        converter.configure(configs, /* isKey= */ false);
        return converter;
    }
}
