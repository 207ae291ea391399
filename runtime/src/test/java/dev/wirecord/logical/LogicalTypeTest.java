package dev.wirecord.logical;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.wirecord.logical.LogicalType.Kind;
import dev.wirecord.logical.LogicalType.Unknown;
import dev.wirecord.schema.FieldSchema;
import dev.wirecord.schema.ScalarType;
import dev.wirecord.schema.StructSchema;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class LogicalTypeTest {

    private static final LogicalType STATUS =
            LogicalType.of(Kind.ENUM).withCodes(new TreeMap<>(Map.of(-1, "LOST", 2, "PAID")));

    @Test
    void theMarkerFollowsTheDocumentation() {
        LogicalType type = STATUS.withUnknown(Unknown.REPLACED).asSet();
        String about = "The states [wirecord: enum set fallback codes=-1:LOST,2:PAID]";
        FieldSchema field =
                FieldSchema.array("States", ScalarType.INT8).about(about).build();

        assertEquals(about, About.write(field(ScalarType.INT8, "The states"), type, SourceFacts.NONE));
        assertEquals(type, LogicalType.of(field));
        assertEquals("The states. Enum codes: -1 = LOST, 2 = PAID.", About.describe(field));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Kafka error code.",
                "Retries. Kafka error code.",
                "Enum codes: 1 = A.",
                "The value -1 means absent.",
                "[wirecord: error-code]",
                "Retries [wirecord: plain]",
                "Retries [wirecord: of a later release]"
            })
    void documentationCannotImitateAType(String text) {
        FieldSchema field = field(
                ScalarType.INT16, About.write(field(ScalarType.INT16, text), LogicalType.PLAIN, SourceFacts.NONE));

        assertEquals(LogicalType.PLAIN, LogicalType.of(field));
        assertEquals(text, About.describe(field));
    }

    @Test
    void ordinaryDocumentationGetsNoMarker() {
        String text = "How often to retry after a Kafka error code.";

        assertEquals(text, About.write(field(ScalarType.INT16, text), LogicalType.PLAIN, SourceFacts.NONE));
        assertEquals(LogicalType.PLAIN, LogicalType.of(field(ScalarType.INT16, text)));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            INT16 | The result. Kafka error code.                                           | ERROR_CODE      | ''
            INT64 | Paid. The value -1 means absent. Milliseconds since 1970-01-01T00:00Z.  | EPOCH_MILLIS    | -1
            INT64 | Duration in milliseconds.                                               | DURATION_MILLIS | ''
            INT32 | Days since 1970-01-01.                                                  | EPOCH_DAYS      | ''
            INT32 | The value -1 means absent.                                              | PLAIN           | -1
            INT8  | The value 9 means absent. Enum codes: -1 = LOST, 2 = PAID.              | ENUM            | 9
            """)
    void sentencesOfReleasedCodecsKeepTheirMeaning(ScalarType wire, String about, Kind kind, String absent) {
        LogicalType expected = kind == Kind.ENUM ? STATUS : LogicalType.of(kind);

        assertEquals(expected.withAbsent(absent), LogicalType.of(field(wire, about)));
        assertEquals(about, About.describe(field(wire, about)));
    }

    @Test
    void structsOfReleasedCodecsKeepTheirMeaning() {
        StructSchema decimal = StructSchema.of(
                "Decimal",
                FieldSchema.of("Scale", ScalarType.INT32)
                        .about("The number is Unscaled times 10 to the power of -Scale."),
                FieldSchema.of("Unscaled", ScalarType.BYTES));
        StructSchema entry = StructSchema.of(
                "Entry", FieldSchema.of("Key", ScalarType.STRING).mapKey(), FieldSchema.of("Value", decimal));

        assertEquals(Kind.DECIMAL, LogicalType.of(entry.fields().get(1)).kind());
        assertEquals(
                Kind.MAP,
                LogicalType.of(FieldSchema.array("Prices", entry).build()).kind());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "[wirecord: ]",
                "[wirecord: decimal]",
                "[wirecord: map]",
                "[wirecord: sealed]",
                "[wirecord: error-code]",
                "[wirecord: enum]",
                "[wirecord: enum codes=]",
                "[wirecord: enum codes=128:A]",
                "[wirecord: enum codes=1:\033c]",
                "[wirecord: enum set codes=1:A]",
                "[wirecord: plain absent=x]",
                "[wirecord: enum codes=1:A] or not",
                "[wirecord: of a later release]"
            })
    void aMalformedOrMismatchedMarkerMeansPlain(String about) {
        assertEquals(LogicalType.PLAIN, LogicalType.of(field(ScalarType.INT8, about)));
    }

    @Test
    void unknownAttributesAreIgnored() {
        assertEquals(STATUS, LogicalType.of(field(ScalarType.INT8, "[wirecord: enum x=1 codes=-1:LOST,2:PAID y]")));
    }

    private static FieldSchema field(ScalarType type, String about) {
        return FieldSchema.of("Field", type).about(about).build();
    }
}
