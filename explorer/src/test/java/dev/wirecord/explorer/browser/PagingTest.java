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
import java.util.HexFormat;
import java.util.List;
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

/** Every kind of page can open the records and values that its overview abridges. */
@ExtendWith(InstalledBrowser.class)
@Tag("browser")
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
}
