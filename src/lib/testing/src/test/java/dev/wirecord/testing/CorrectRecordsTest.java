package dev.wirecord.testing;

import static dev.wirecord.annotation.MessageType.DATA;

import dev.wirecord.annotation.KafkaCode;
import dev.wirecord.annotation.KafkaField;
import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.KafkaRetired;
import dev.wirecord.annotation.KafkaUnknown;
import dev.wirecord.annotation.KafkaValue;
import dev.wirecord.annotation.WireType;
import dev.wirecord.conversation.KafkaError;
import dev.wirecord.record.RecordBatchBuilder;
import dev.wirecord.record.Records;
import dev.wirecord.type.TaggedField;
import dev.wirecord.type.TaggedFields;
import java.math.BigDecimal;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Correct records of every supported type pass. */
@SuppressWarnings("ArrayRecordComponent") // arrays are supported field types
class CorrectRecordsTest {

    enum Strict {
        @KafkaCode(3)
        LOW,
        @KafkaCode(100)
        HIGH
    }

    enum Lenient {
        @KafkaCode(1)
        ON,
        @KafkaUnknown
        UNKNOWN
    }

    @KafkaValue
    record Sku(String value) {
        Sku {
            if (value.isEmpty()) {
                throw new IllegalArgumentException("sku must not be empty");
            }
        }
    }

    sealed interface Payment {
        @KafkaCode(0)
        record Card(
                byte[] token,

                @KafkaField(versions = "1+", ignorable = true)
                int fee) implements Payment {}

        @KafkaCode(1)
        record Cash() implements Payment {}

        @KafkaUnknown
        record Other(TaggedFields fields) implements Payment {}
    }

    interface Builders {
        static String toWire(StringBuilder text) {
            return text.toString();
        }

        static StringBuilder fromWire(String text) {
            return new StringBuilder(text);
        }
    }

    interface Uris {
        static String toWire(URI uri) {
            return uri.toString();
        }

        static URI fromWire(String text) throws URISyntaxException {
            return new URI(text);
        }
    }

    interface Inverted {
        static boolean toWire(boolean value) {
            return !value;
        }

        static boolean fromWire(boolean value) {
            return !value;
        }
    }

    record Part(
            int id,

            @KafkaField(versions = "1+", ignorable = true, name = "Comment")
            String note) {}

    interface Parts {
        static Part toWire(String note) {
            return new Part(0, note);
        }

        static String fromWire(Part part) {
            return part.note();
        }
    }

    @KafkaMessage(type = DATA, versions = "0-1", flexible = "1+")
    record Converted(
            Strict strict,
            Lenient lenient,
            List<Lenient> all,
            KafkaError error,
            Sku sku,
            Instant at,
            Duration timeout,
            LocalDate day,
            float ratio,
            BigDecimal price) {}

    @KafkaMessage(type = DATA, versions = "0-1", flexible = "1+")
    record Optionals(
            Optional<String> text,
            OptionalInt number,
            OptionalDouble real,
            Optional<byte[]> bytes,
            Optional<Strict> strict,
            @KafkaField(absent = "-1") OptionalLong epoch,
            @KafkaField(absent = "-1") Optional<Lenient> lenient,
            @KafkaField(absent = "0") Optional<Float> ratio,
            @KafkaField(tag = 0, versions = "1+") Optional<BigDecimal> price) {}

    @KafkaMessage(type = DATA, versions = "0-1", flexible = "1+")
    record SetsAndMaps(
            Set<Boolean> flags,
            Set<Strict> levels,
            Set<Float> ratios,
            Set<ByteBuffer> keys,
            Set<KafkaError> errors,
            Map<Sku, BigDecimal> prices,
            Map<Lenient, byte[]> blobs,
            Map<Double, Optional<Part>> parts) {}

    @KafkaMessage(type = DATA, versions = "0-1", flexible = "1+")
    record Binary(
            byte[] bytes,
            int[] ints,
            double[] reals,
            List<byte[]> chunks,
            ByteBuffer buffer,
            Records records,
            UUID id,
            @KafkaField(type = WireType.UINT32) long size,
            @KafkaField(type = WireType.INT8) byte[] levels) {
        @Override
        public byte[] bytes() {
            return bytes.clone();
        }
    }

    @KafkaMessage(type = DATA, versions = "0")
    record Adapted(
            @KafkaField(adapter = Uris.class) List<URI> links,
            @KafkaField(adapter = Builders.class) StringBuilder text,
            @KafkaField(adapter = Builders.class) Map<StringBuilder, Integer> counts,
            @KafkaField(adapter = Inverted.class) boolean first,
            @KafkaField(adapter = Inverted.class) boolean second) {}

    @KafkaMessage(type = DATA, versions = "0-1", flexible = "1+")
    record Tagged(
            double plain,

            @KafkaField(tag = 1, versions = "0+", tagged = "1+")
            double moved,

            TaggedFields unknown) {
        @KafkaRetired
        record Removed(@KafkaField(tag = 0, versions = "1+") String coupon) {}
    }

    @KafkaMessage(type = DATA, versions = "0-1", flexible = "1+")
    record Shortened(
            int id,

            @KafkaField(versions = "1+", ignorable = true) String note) {
        @KafkaRetired
        record Retired(
                @KafkaField(after = "") Sku sku,
                @KafkaField(after = "id") List<Part> parts) {}
    }

    @KafkaMessage(type = DATA, versions = "0-1", flexible = "1+")
    record Moved(
            @KafkaField(tag = 0, versions = "0+", tagged = "1+")
            Part part,

            @KafkaField(tag = 1, versions = "0+", tagged = "1+", nullable = "0+")
            List<String> names,

            @KafkaField(tag = 2, versions = "0+", tagged = "1+", nullable = "0+")
            byte[] bytes,

            @KafkaField(tag = 3, versions = "0+", tagged = "1+", nullable = "0+")
            Part other) {}

    @KafkaMessage(type = DATA, versions = "0-1", flexible = "0+")
    record Ignorable(
            List<Part> parts,
            Map<String, Part> byName,
            Payment payment,
            @KafkaField(adapter = Parts.class) String note,
            @KafkaField(versions = "0", ignorable = true) int legacy,
            boolean isAnnotated) {
        Ignorable {
            isAnnotated = isAnnotated
                    && (legacy != 0
                            || parts.stream().anyMatch(part -> !part.note().isEmpty()));
        }
    }

    @KafkaMessage(type = DATA, versions = "0-1")
    record Normalized(
            String name,
            int low,
            int high,
            List<Part> parts,
            @KafkaField(nullable = "0+") List<String> labels) {
        Normalized {
            name = name.strip().toLowerCase(Locale.ROOT);
            int min = Math.min(low, high);
            high = Math.max(low, high);
            low = min;
            parts = parts.stream().sorted(Comparator.comparingInt(Part::id)).toList();
            labels = labels == null
                    ? List.of()
                    : labels.stream().distinct().sorted().toList();
        }
    }

    @ParameterizedTest
    @ValueSource(
            classes = {
                Converted.class,
                Optionals.class,
                SetsAndMaps.class,
                Binary.class,
                Adapted.class,
                Tagged.class,
                Shortened.class,
                Moved.class,
                Ignorable.class,
                Normalized.class
            })
    void randomValuesPass(Class<?> type) {
        RoundTrip.check(type);
        for (int seed = 1; seed <= 10; seed++) {
            RoundTrip.of(type).seed(seed).iterations(seed).check();
        }
    }

    @Test
    void nanNegativeZeroAndUnknownTagsPass() {
        RoundTrip.check(
                Tagged.class,
                new Tagged(Double.NaN, -0.0, TaggedFields.EMPTY),
                new Tagged(-0.0, Double.NaN, TaggedFields.of(TaggedField.of(9, (byte) 1))));
    }

    @Test
    void arraysAndBuffersAreComparedByContent() {
        Records records =
                new RecordBatchBuilder().append(1, new byte[1], new byte[2]).build();
        RoundTrip.check(
                Binary.class,
                new Binary(
                        new byte[0],
                        new int[] {1},
                        new double[] {Double.NaN},
                        List.of(new byte[3]),
                        ByteBuffer.allocateDirect(4).position(1),
                        records,
                        new UUID(1, 2),
                        3,
                        new byte[1]));
    }

    @Test
    void droppingIgnorableFieldsPasses() {
        Part part = new Part(1, "fragile");
        RoundTrip.check(
                Ignorable.class,
                new Ignorable(List.of(part), Map.of("a", part), new Payment.Card(new byte[1], 5), "note", 7, true));
    }
}
