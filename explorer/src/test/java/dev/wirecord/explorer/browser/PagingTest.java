package dev.wirecord.explorer.browser;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.conversation.Conversation;
import dev.wirecord.explorer.timeline.TestOutput;
import dev.wirecord.record.Compression;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.openqa.selenium.Keys;
import org.openqa.selenium.WebElement;

/** Every kind of page shows values as they are, and can open the records and values that its overview abridges. */
@ExtendWith(InstalledBrowser.class)
@Tag("slow")
@ParameterizedClass
@EnumSource(PagingTest.Kind.class)
class PagingTest {

    enum Kind {
        STATIC,
        SERVED,
        TIMELINE
    }

    private static final Browser browser = Browser.shared();

    @Parameter
    Kind kind;

    @TempDir
    private Path folder;

    private void explain(byte[] frame) throws IOException {
        if (kind == Kind.TIMELINE) {
            new TestOutput()
                    .page(
                            folder,
                            true,
                            new Conversation("10.0.0.7:5000", () -> Instant.EPOCH).request(ByteBuffer.wrap(frame)));
            browser.open(folder, "index.html#1");
        } else {
            BothSites.valueOf(kind.name()).open("explain.html");
            browser.element("#file")
                    .sendKeys(Files.write(folder.resolve("request.bin"), frame).toString());
            if (kind == Kind.SERVED) {
                browser.element("#ask button").click();
            }
        }
        awaitMessage();
    }

    private static void awaitMessage() {
        browser.await(() -> Boolean.TRUE.equals(
                browser.script("return Boolean(document.querySelector('.message:not(.earlier)')?.message)")));
    }

    /** Runs an action that replaces the explanation, and waits for the new one. */
    private static void replace(Runnable action) {
        browser.script("document.querySelectorAll('.message').forEach((each) => each.classList.add('earlier'))");
        action.run();
        awaitMessage();
    }

    private static void click(String selector) {
        browser.script("arguments[0].scrollIntoView({block: 'center'})", browser.element(selector));
        replace(() -> browser.element(selector).click());
    }

    /** Returns the numbers in the values "record N" of the tree. */
    private static List<?> records() {
        return (List<?>) browser.script("""
                return Array.from(document.querySelectorAll(".tree .value"), (value) => /record (\\d+)/.exec(value.textContent))
                  .filter(Boolean).map((found) => Number(found[1]));
                """);
    }

    private static List<Long> numbers(int from, int to) {
        return IntStream.range(from, to).mapToObj(Long::valueOf).toList();
    }

    @ParameterizedTest
    @CsvSource({"NONE, 1, 50, 100", "NONE, 1, 50, 500", "GZIP, 1, 50, 200", "NONE, 30, 1, 0"})
    void showAllShowsEveryRecord(Compression compression, int batches, int records, int padding) throws IOException {
        explain(ProduceFrames.of(compression, batches, records, i -> "record " + i + ".".repeat(padding)));
        assertTrue(records().size() < batches * records);
        assertTrue(browser.text(".tree").contains("under \"Show all\""));

        click(".all");

        assertEquals(numbers(0, batches * records), records());
        assertEquals(List.of(), browser.elements(".left-out, .pager, .failure"));
    }

    @Test
    void theOverviewOfALongMessageHasBothEnds() throws IOException {
        explain(ProduceFrames.of(Compression.NONE, 1, 2000, i -> "record " + i + ".".repeat(90)));

        assertEquals(List.of(0L, 1L, 2L, 1997L, 1998L, 1999L), records());
    }

    @Test
    void aCompressedValueIsWholeInItsPanelAndUnderShowAll() throws IOException {
        String value = "0123456789".repeat(19) + "the end...";
        explain(ProduceFrames.of(Compression.GZIP, 1, 1, _ -> value));
        assertFalse(browser.text(".tree").contains(value));

        browser.focus(browser.element("[data-value]"));
        assertTrue(browser.text(".inspector .value").contains(value));
        // The length prefix is 200 as a zigzag varint.
        assertEquals(
                "9003" + HexFormat.of().formatHex(value.getBytes(StandardCharsets.UTF_8)),
                String.join("", browser.visibleTexts(".inspector .hex"))
                        .replace("(continued below)", "")
                        .replaceAll("[ \u2026]", ""));

        click(".all");
        assertTrue(browser.text(".tree").contains(value));
    }

    @ParameterizedTest
    @EnumSource(
            value = Compression.class,
            names = {"NONE", "GZIP"})
    void aHundredThousandRecordsOpenInPages(Compression compression) throws IOException {
        byte[] frame = ProduceFrames.of(compression, 1, 100_000, i -> "record " + i);
        explain(frame);
        assertTrue(browser.text(".title").endsWith(frame.length + " bytes on the wire"));
        assertEquals(List.of(), browser.elements(".failure"));

        click(".all");
        int count = records().size();
        assertTrue(count > 100 && count < 1000, count + " records");
        assertEquals(numbers(0, count), records());

        click(".pager [name=page][value='2']");
        assertTrue(records().contains((long) count), "the second page continues the first");

        replace(() -> browser.element("[name=goto]").sendKeys("200", Keys.ENTER));
        assertTrue(browser.text(".pager b").startsWith("Page 200 of "), browser.text(".pager b"));
        assertTrue((Long) records().get(0) > 60_000, records().toString());
        assertEquals(0, Geometry.horizontalOverflow(browser));
    }

    /** Returns the rendered value of the first row with a name, which lacks the white space that the style sheet collapses. */
    private static String select(String name) {
        WebElement row = (WebElement) browser.script("""
                return Array.from(document.querySelectorAll(".tree [role=treeitem]"))
                  .find((row) => row.querySelector("b").textContent === arguments[0]);
                """, name);
        browser.focus(row);
        return (String) browser.script("return arguments[0].querySelector('.value').innerText", row);
    }

    private static String panel() {
        return browser.visibleTexts(".inspector .value").getFirst();
    }

    @Test
    void aStringKeepsItsSpaces() throws IOException {
        explain(HexFormat.of().parseHex("000000110012000000000007000761202020202062"));

        assertEquals("= \"a     b\" (int16 len=7)", select("client_id"));
        assertEquals("= \"a     b\" (int16 len=7)", panel());
        if (kind == Kind.TIMELINE) {
            assertEquals(List.of("\"a     b\""), browser.visibleTexts(".row .client i"));
            assertEquals(
                    "\"a     b\"", browser.visibleTexts("#summary-clients td").getFirst());
        }
    }

    @ParameterizedTest
    @EnumSource(
            value = Compression.class,
            names = {"NONE", "GZIP"})
    void indentedJsonKeepsItsLines(Compression compression) throws IOException {
        String json = """
                {
                    "path": "C:\\\\new",
                \t"note": "<b>one\\ntwo</b> \\u000a",
                    "items": [1,   2]
                }""";
        explain(ProduceFrames.of(compression, 1, 1, _ -> json));

        assertTrue(select("value").startsWith("= \"" + json.substring(0, 60) + "...\""), select("value"));
        assertTrue(panel().startsWith("= \"" + json + "\""), panel());

        click(".all");
        assertTrue(select("value").startsWith("= \"" + json + "\""), select("value"));
    }

    @Test
    void anInvisibleCharacterDiffersFromTheTextOfItsEscape() throws IOException {
        explain(ProduceFrames.of(Compression.NONE, 1, 1, _ -> "\u202e\\u202e\r\n"));

        assertEquals(
                "= \"\\u202e\\\\u202e\\u000d\n\"  0xe280ae5c75323032650d0a (varint len=11) (escaped)", select("value"));
    }

    @ParameterizedTest
    @EnumSource(
            value = Compression.class,
            names = {"NONE", "GZIP"})
    void aBinaryValueIsWholeInItsPanelAndUnderShowAll(Compression compression) throws IOException {
        explain(ProduceFrames.of(compression, 1, 1, _ -> "\1".repeat(99) + "\2"));
        String whole = "= 0x" + "01".repeat(99) + "02 (varint len=100)";

        assertEquals("= 0x" + "01".repeat(16) + "... (varint len=100)", select("value"));
        assertEquals(whole, panel());

        click(".all");
        assertEquals(whole, select("value"));
        assertEquals(0, Geometry.horizontalOverflow(browser));
    }

    /** Returns 5,000 records that hardly compress. */
    private static byte[] manyRecords(Compression compression) {
        Random random = new Random(1);
        return ProduceFrames.of(compression, 1, 5000, i -> {
            byte[] noise = new byte[100];
            random.nextBytes(noise);
            return "record " + i + " " + HexFormat.of().formatHex(noise);
        });
    }

    @Test
    void theRowOfOmittedRecordsLinksTheirPagesAndTheLastHasTheLastRecord() throws IOException {
        explain(manyRecords(Compression.GZIP));
        click(".all");
        String last = browser.text(".pager b").replace("Page 1 of ", "");
        assertEquals("on pages 2 to " + last, browser.text(".note:has(.turn)"));

        click(".turn[value='" + last + "']");

        assertEquals("Page " + last + " of " + last, browser.text(".pager b"));
        assertEquals(4999L, records().getLast());
        assertEquals("on pages 1 to " + (Integer.parseInt(last) - 1), browser.text(".note:has(.turn)"));

        browser.focus(browser.element(".turn[value='1']"));
        replace(() -> browser.press(Keys.ENTER));
        assertEquals(0L, records().getFirst());
    }

    @Test
    void aTruncatedRequestHasItsCompleteRecords() throws IOException {
        byte[] frame = Arrays.copyOf(manyRecords(Compression.NONE), 500_000);
        // A record ends with its value and a header count of 0.
        long complete = Pattern.compile("record \\d+ \\p{XDigit}{200}\\x00")
                .matcher(new String(frame, StandardCharsets.ISO_8859_1))
                .results()
                .count();
        explain(frame);

        assertEquals(List.of(0L, 1L, 2L, complete - 3, complete - 2, complete - 1), records());
        assertTrue(browser.text(".tree").contains("= " + complete + " of 5000 records"));

        click(".all");
        click(".turn:last-child");
        assertEquals(complete - 1, records().getLast());
    }

    @Test
    void nextIgnoresANumberOutOfRange() throws IOException {
        explain(ProduceFrames.of(Compression.NONE, 1, 1000, i -> "record " + i));
        click(".all");
        browser.element("[name=goto]").sendKeys("99");

        click(".pager [name=page][value='2']");

        assertTrue(browser.text(".pager b").startsWith("Page 2 of "), browser.text(".pager b"));
    }
}
