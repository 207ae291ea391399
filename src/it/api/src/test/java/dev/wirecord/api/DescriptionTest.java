package dev.wirecord.api;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;

/** What breaks a program, by the rules of the Java Language Specification, chapter 13, and of its compiler. */
class DescriptionTest {

    private static final String RELEASED = """
            interface Codec
              abstract int size()
            final class Registry
              static Registry load()
              final static int LIMIT = 3
            annotation Message
              int key() default 0
            command wirecord
              --file FILE
            """;

    @Test
    void whatIsGoneOrOtherwiseBreaks() {
        assertEquals(List.of("interface Codec is gone"), breaks("interface Codec\n  abstract int size()\n", ""));
        assertEquals(
                List.of("final class Registry: static Registry load() is gone"),
                breaks("static Registry load()", "static Registry load(int)"));
        assertEquals(
                List.of("final class Registry: final static int LIMIT = 3 is gone"), breaks("LIMIT = 3", "LIMIT = 4"));
    }

    @Test
    void whatIsNarrowedBreaksAndWhatIsWidenedDoesNot() {
        assertEquals(
                List.of("final class Registry: static Registry load() is now: protected static Registry load()"),
                breaks("  static", "  protected static"));
        assertEquals(List.of(), breaks("final class Registry", "class Registry"));
    }

    @Test
    void whatExistingProgramsWouldHaveToAddBreaks() {
        assertEquals(
                List.of("interface Codec: abstract int kind() is new, and what programs have lacks it"),
                breaks("  abstract int size()", "  abstract int size()\n  abstract int kind()"));
        assertEquals(
                List.of("annotation Message: String name() is new, and what programs have lacks it"),
                breaks("  int key()", "  String name()\n  int key()"));
        assertEquals(
                List.of("command wirecord: required --version N is new, and what programs have lacks it"),
                breaks("  --file", "  required --version N\n  --file"));
    }

    @Test
    void otherAdditionsBreakNothing() {
        assertEquals(List.of(), breaks("  int key()", "  String name() default \"\"\n  int key()"));
        assertEquals(List.of(), breaks("  static Registry", "  int added()\n  static Registry"));
        assertEquals(List.of(), breaks("interface Codec", "interface Added\n  abstract int one()\ninterface Codec"));
    }

    @Test
    void theTextIsReadAsItWasWritten() {
        Description description = Description.parse(RELEASED);
        assertEquals(description, Description.parse(description.print()));
    }

    private static List<String> breaks(String before, String now) {
        return Description.parse(RELEASED.replace(before, now)).breaksOf(Description.parse(RELEASED));
    }
}
