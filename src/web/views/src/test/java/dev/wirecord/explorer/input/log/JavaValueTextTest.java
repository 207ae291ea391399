package dev.wirecord.explorer.input.log;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.explain.FieldValues;
import dev.wirecord.json.internal.TimeFormat;
import dev.wirecord.logical.IsoTimes;
import dev.wirecord.logical.LogicalType.Category;
import dev.wirecord.logical.LogicalType.Kind;
import dev.wirecord.schema.ArrayType;
import dev.wirecord.schema.FieldSchema;
import dev.wirecord.schema.ScalarType;
import dev.wirecord.schema.StructSchema;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class JavaValueTextTest {
    static Stream<Kind> times() {
        return Stream.of(Kind.values()).filter(kind -> kind.category() == Category.TIME);
    }

    @ParameterizedTest
    @MethodSource("times")
    void everyTimeHasAnExampleThatAllToolsReadAlike(Kind kind) {
        Object wire = JavaValueText.parse(kind, kind.example());
        List<Object> parts = wire instanceof FieldValues struct ? kind.parts(struct.fields()) : List.of(wire);

        assertEquals(Optional.of(kind.example()), IsoTimes.format(kind, parts));
        assertEquals(wire, JavaValueText.parse(kind, TimeFormat.of(kind).format(parts)));
        assertEquals(kind.isTimeInteger(), TimeFormat.of(kind) instanceof TimeFormat.OfInteger);
        assertEquals(kind.isTimeStruct(), kind.unit().isEmpty());
    }

    @ParameterizedTest
    @ValueSource(longs = {Long.MIN_VALUE, -3601, -3600, -61, -60, -2, -1, 0, 1, 60, 3661, Long.MAX_VALUE})
    void parsesTheDurationsOfTheJdk(long count) {
        assertEquals(
                count,
                JavaValueText.parse(
                        Kind.DURATION_MILLIS, Duration.ofMillis(count).toString()));
        for (int nanos : new int[] {0, 1, 750_000_000, 999_999_999}) {
            assertEquals(
                    JavaValueText.struct(Map.of("Seconds", count, "Nanos", nanos)),
                    JavaValueText.parse(
                            Kind.DURATION, Duration.ofSeconds(count, nanos).toString()));
        }
    }

    @Test
    void listElementsAreDurationsOrTheirFields() {
        StructSchema duration = StructSchema.of(
                "Duration", FieldSchema.of("Seconds", ScalarType.INT64), FieldSchema.of("Nanos", ScalarType.INT32));
        StructSchema trip = StructSchema.of(
                "Trip", FieldSchema.of("Legs", new ArrayType(duration)).about("[wirecord: duration]"));
        String text = "legs:\n- PT-0.25S\n- seconds: 1, nanos: -1\n";

        assertEquals(
                List.of(
                        JavaValueText.struct(Map.of("Seconds", -1L, "Nanos", 750_000_000)),
                        JavaValueText.struct(Map.of("Seconds", 1L, "Nanos", -1))),
                new TreesText(text, 0, new WrittenMessages(CodecRegistry.load()))
                        .read(trip, 0)
                        .get("Legs"));
    }
}
