package dev.wirecord.explorer.command;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.explorer.command.terminal.Terminal;
import dev.wirecord.explorer.command.terminal.WordWrap;
import dev.wirecord.support.Allocation;
import java.io.IOException;
import java.io.StringWriter;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What people read in a terminal, which may be narrow. */
class TerminalWidthTest {

    @AfterEach
    void restore() {
        System.clearProperty(Terminal.OUTPUT);
        System.clearProperty(Terminal.COLUMNS);
    }

    private static String inTerminal(int columns, String command) {
        System.setProperty(Terminal.OUTPUT, "true");
        System.setProperty(Terminal.COLUMNS, String.valueOf(columns));
        return Run.of((command + " --color=never").split(" ")).expect(0).out();
    }

    /** In any order: entries of a table may have several lines. */
    private static List<String> words(String text) {
        return Arrays.stream(text.split("\\s+"))
                .filter(word -> !word.equals("|") && !word.equals("+--"))
                .sorted()
                .toList();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "apis",
                "apis --kafka 3.6",
                "error",
                "error 42",
                "find future key",
                "versions Metadata",
                "smallest Fetch",
                "smallest DescribeTopicPartitions --response",
                "smallest ConsumerGroupHeartbeat",
                "explain 0000000e 0012 0000 00000007 0004 74657374"
            })
    @Tag("slow")
    void linesFitAndLoseNoWord(String command) {
        String whole = Run.of(command.split(" ")).expect(0).out();

        for (int columns : List.of(60, 72, 80, 100, 132, 160)) {
            String fitted = inTerminal(columns, command);
            fitted.lines().forEach(line -> assertTrue(line.length() <= columns, () -> columns + ": " + line));
            assertEquals(words(whole), words(fitted), () -> columns + "\n" + fitted);
        }
        assertEquals(whole, inTerminal(1000, command));
    }

    @Test
    void programsGetTheirLinesAsTheyAre() {
        String schema = Run.of("schema", "Metadata").expect(0).out();
        String json = Run.of("find", "topic", "--json").expect(0).out();

        assertEquals(schema, inTerminal(60, "schema Metadata"));
        assertEquals(json, inTerminal(60, "find topic --json"));
    }

    @Test
    void aLineOfProxyGoesOnInItsSecondColumn() {
        // As the manual shows it.
        String line = "17:22:13.047  127.0.0.1:37422 \"rdkafka\"  Metadata v4          34 ->      84 bytes    172.5 ms"
                + "  UNKNOWN_TOPIC_OR_PARTITION\n";

        assertEquals("""
            17:22:13.047  127.0.0.1:37422 "rdkafka"  Metadata v4
                          34 ->      84 bytes    172.5 ms  UNKNOWN_TOPIC_OR_PARTITION
            """, WordWrap.fit(line, 80));
    }

    @Test
    void wrapsALineOfManyWords() {
        String twelveWords = "word ".repeat(11) + "word";

        assertEquals(
                twelveWords + "\n" + ("  " + twelveWords + "\n").repeat(4_999),
                WordWrap.fit("word ".repeat(60_000), 61));
    }

    @ParameterizedTest
    @ValueSource(strings = {"a", "\uD83C\uDF75"})
    void breaksALongWordWithoutCopyingItsRestForEachLine(String letter) {
        String word = letter.repeat(60 + 58 * 2_000 + 1);
        String expected =
                letter.repeat(60) + "\n" + ("  " + letter.repeat(58) + "\n").repeat(2_000) + "  " + letter + "\n";

        Allocation.assertBelow(100L * word.length(), () -> assertEquals(expected, WordWrap.fit(word, 60)));
    }

    @Test
    void limitsTheIndentToHalfOfTheWidth() {
        assertEquals(" ".repeat(30) + "deep\n", WordWrap.fit(" ".repeat(70) + "deep", 60));
    }

    @Test
    void aFailedLineDoesNotBlockLaterOnes() throws IOException {
        StringWriter terminal = new StringWriter() {
            @Override
            public void write(String text) {
                if (text.contains("fails")) {
                    throw new IllegalStateException(text);
                }
                super.write(text);
            }
        };

        try (FittedWriter out = new FittedWriter(terminal, 60)) {
            assertThrows(IllegalStateException.class, () -> out.write("fails\n"));
            out.write("second\nfails");
            assertThrows(IllegalStateException.class, out::flush);
            out.write("fourth\n");
        }

        assertEquals("second\nfourth\n", terminal.toString());
    }
}
