package dev.wirecord.processor.lock;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.wirecord.codec.MessageCodec;
import java.io.IOException;
import java.nio.file.Files;
import java.util.HexFormat;
import javax.tools.JavaFileObject;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the accepted edits of a locked field in both directions, and which of them get a note. */
@Tag("slow")
class MeaningNotesTest extends OrderFixture {

    private static final String TYPES = """
            enum Status { #0 NEW }
            enum Lenient { #0 NEW, @KafkaUnknown OTHER }
            @KafkaValue record Cents(int value) {}
            @KafkaValue record Dollars(int value) {}
            """;

    private static JavaFileObject with(String type) {
        return order("0", type + " a", TYPES);
    }

    private static String[] notes(String text) {
        return text.equals("-") ? new String[0] : new String[] {MEANING + " " + text};
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            byte[]                    | @(adapter = LongText.class) String | a was a plain value, and is now read as UTF-8 text | a is now a plain value
            byte                      | Status                             | a accepted any value | a is now a plain value
            byte                      | Lenient                            | a accepted any value | a is now a plain value
            String                    | DayOfWeek                          | a accepted any value | a is now a plain value
            byte                      | OpenEnum<Status>                   | - | a is now a plain value
            Status                    | OpenEnum<Status>                   | - | a accepted any value
            Lenient                   | OpenEnum<Lenient>                  | - | a accepted any value
            @(defaultValue = '-1') int | @(absent = '-1') OptionalInt      | a is now empty where the wire has -1 | a is now a plain value
            int                       | @(absent = '-1') OptionalInt       | a is now empty where the wire has -1 | a is now a plain value
            float                     | @(absent = '0') Optional<Float>    | a is now empty where the wire has 0.0 | a is now a plain value
            @(nullable = '0+') String | Optional<String>                   | - | -
            int                       | Cents                              | a was not wrapped, and is now wrapped in Cents | a was wrapped in Cents, and is now not
            Set<Cents>                | Set<Dollars>                       | a was wrapped in Cents, and is now wrapped in Dollars | a was wrapped in Dollars
            List<String>              | Collection<String>                 | - | -
            @(defaultValue = '3') int | @(defaultValue = '5') int          | - | -
            """)
    void printsANoteEachTimeTheMeaningChanges(String one, String other, String forward, String backward)
            throws IOException {
        assertCompiles(clean("-proc:only"), with(one));
        edit(with(other), notes(forward));
        edit(with(one), notes(backward));
        edit(with(other), notes(forward));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            long              | Instant               | a              | milliseconds since 1970
            long              | LocalTime             | a              | nanoseconds since midnight
            int               | LocalDate             | a              | days
            Set<Long>         | Set<Instant>          | a              | milliseconds since 1970
            Map<String, Long> | Map<String, Duration> | the value of a | milliseconds
            """)
    void aNumberBecomesATimeOnlyIfThatIsConfirmedEachTime(String number, String time, String label, String unit)
            throws IOException {
        String error = TIME_NEW + " " + label + " was a plain number, and would now be read as " + unit;
        assertCompiles(clean("-proc:only"), with(number));
        assertRejected(error, clean("-proc:only"), with(time));
        assertCompiles(clean("-proc:only"), with(CONFIRMED + time));
        assertCompiles(clean("-Awirecord.lock.mode=check", "-proc:only"), with(time));
        edit(with(number), notes(label + " is now a plain value"));
        assertRejected(error, clean("-proc:only"), with(time));
    }

    @Test
    void lockOfFormat2GetsNoNoteForAnEarlierEdit() throws IOException {
        Files.writeString(
                lock(), "format 2\nshop.Order: data, versions 0, flexible 0+\n  A int64 0+ as epoch-millis\n");

        release(with("long"));

        assertLockContains("  A int64 0+ plain as epoch-millis\n");
        assertRejected(TIME_NEW, clean("-proc:only"), with("Instant"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            @(name = 'A') String                                      | 0000 04746561 00
            @(nullable = '0+') String                                 | 0000 00 00
            @(name = 'A') List<String>                                | 0000 02 04746561 00
            @(tag = 0) String                                         | 0000 01 00 04 04746561
            """)
    void stringBecomesLongTextWithEqualBytes(String type, String stored) throws IOException {
        String expected = read(release(with(type)), stored).toString();

        MessageCodec<Object> codec =
                release(with(type.replace("@(", "@(adapter = LongText.class, ")), MEANING + " a is now LongText");

        assertEquals(expected, read(codec, stored).toString());
        assertEquals(
                stored.replace(" ", ""), HexFormat.of().formatHex(codec.encodeWithVersion(read(codec, stored), 0)));
    }

    @Test
    void stringBecomesLongTextOnlyIfAllOfItsVersionsAreFlexible() throws IOException {
        String annotation = "@KafkaMessage(type = MessageType.DATA, versions = '0-1', flexible = '1+')";
        String later = "@(versions = '1+', adapter = LongText.class) String b";
        edit(withAnnotation(annotation, "String a, @(versions = '1+') String b", ""));

        assertRejected(
                "The type of a was changed from string",
                clean(),
                withAnnotation(annotation, "@(adapter = LongText.class) String a, " + later, ""));
        edit(withAnnotation(annotation, "String a, " + later, ""), MEANING + " b is now LongText");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            @(tag = 0, defaultValue = '3') int a         | ``
            @(versions = '1+', defaultValue = '3') int a | ``
            @(tag = 0) Part part                         | record Part(@(defaultValue = '3') int a) {}
            """)
    void defaultThatALockedVersionUsesCannotChange(String components, String nested) throws IOException {
        release(order("0-1", components, nested));

        assertRejected(
                "The default of a", clean(), order("0-1", components.replace('3', '5'), nested.replace('3', '5')));
    }
}
