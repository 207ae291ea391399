package dev.wirecord.explorer.browser;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.conversation.Conversation;
import dev.wirecord.conversation.Exchange;
import dev.wirecord.conversation.RecordingWriter;
import dev.wirecord.conversation.Redactor;
import dev.wirecord.explorer.Wirecord;
import dev.wirecord.explorer.timeline.TestOutput;
import dev.wirecord.record.Compression;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Rows of a timeline without a response, with a long error name, or with only the beginning of a frame. */
@ExtendWith(InstalledBrowser.class)
@Tag("slow")
class TimelineRowsTest {

    private static final int TRANSACTIONAL_ID_AUTHORIZATION_FAILED = 53;

    private static final Browser browser = Browser.shared();

    private final Conversation conversation = new Conversation("10.0.0.7:5000", () -> Instant.EPOCH);

    @TempDir
    private Path folder;

    @AfterEach
    void restoreWindow() {
        browser.resize();
    }

    private Exchange heartbeat() {
        return conversation.request(
                ByteBuffer.wrap(HexFormat.of().parseHex("00000014000c00000000000700000001670000000100016d")));
    }

    private Exchange heartbeat(int errorCode) {
        Exchange exchange = heartbeat();
        conversation.answer(
                exchange,
                ByteBuffer.allocate(10)
                        .putInt(6)
                        .putInt(7)
                        .putShort((short) errorCode)
                        .flip());
        return exchange;
    }

    @Test
    void errorsOnlyIncludesRequestsWithoutAResponse() throws IOException {
        new TestOutput().page(folder, true, heartbeat(0), heartbeat(27), heartbeat());
        browser.open(folder, "index.html");
        browser.element("#wrong").click();
        assertEquals(List.of("2", "3"), browser.visibleTexts(".row .at"));

        new TestOutput().page(folder, true, heartbeat(0), heartbeat());
        browser.open(folder, "index.html");
        browser.element("#wrong").click();
        assertEquals(List.of("2"), browser.visibleTexts(".row .at"));
    }

    @Test
    void aLinkToAMissingRowOrFilterGetsANote() throws IOException {
        new TestOutput().page(folder, true, heartbeat(0));
        browser.open(folder, "index.html?api=Fetch&topic=t0#9");

        assertEquals(
                List.of("No request has api=Fetch, so that filter is not applied. No request has topic=t0, so that"
                        + " filter is not applied. The list has no row for #9."),
                browser.visibleTexts(".notice"));
        assertEquals(List.of("1"), browser.visibleTexts(".row .at"));
    }

    @ParameterizedTest
    @ValueSource(ints = {320, 1100, 1280, 1400})
    void anErrorNameBreaksOnlyBetweenItsWords(int width) throws IOException {
        new TestOutput().page(folder, true, heartbeat(TRANSACTIONAL_ID_AUTHORIZATION_FAILED));
        browser.resize(width, 900);
        browser.open(folder, "index.html");

        assertEquals(List.of("TRANSACTIONAL_ 1", "ID_ 1", "AUTHORIZATION_ 1", "FAILED 1"), browser.script("""
                const words = document.createTreeWalker(document.querySelector(".row .errors b"), NodeFilter.SHOW_TEXT);
                const lineCounts = [];
                while (words.nextNode()) {
                  const range = document.createRange();
                  range.selectNodeContents(words.currentNode);
                  lineCounts.push(words.currentNode.data + " " + range.getClientRects().length);
                }
                return lineCounts;
                """));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theBeginningOfAFrameIsNoError(boolean isCutByThePage) throws IOException {
        byte[] frame = ProduceFrames.of(Compression.NONE, 1, 600, _ -> "x".repeat(1000));
        Exchange exchange = conversation.request(
                ByteBuffer.wrap(frame, 0, isCutByThePage ? frame.length : 500).slice());
        new TestOutput().pageWithoutLargeFrames(folder, exchange);
        browser.open(folder, "index.html#1");
        browser.await(() -> !browser.elements(".message").isEmpty());

        assertEquals(
                "ProduceRequest v9, request header v2, " + frame.length + " bytes on the wire", browser.text(".title"));
        assertEquals(List.of(), browser.visibleTexts(".exchange :is(.failure, .failed, .wrong)"));
        assertTrue(browser.text(".tree").contains("\"orders\""));
        String note = browser.text(".exchange .notice");
        assertTrue(
                note.contains(isCutByThePage ? "the page stores only the first 1,024." : "has only the first 500."),
                note);
    }

    @Test
    void theAdviceForAFrameBeyondTheLimitsIsACommandThatShowsIt() throws IOException {
        Exchange exchange = conversation.request(
                ByteBuffer.wrap(ProduceFrames.of(Compression.NONE, 1, 600, i -> "record " + i + ".".repeat(1000))));
        Path recording = folder.resolve("traffic.wirecord");
        try (RecordingWriter writer = new RecordingWriter(
                Files.newOutputStream(recording), new Redactor(CodecRegistry.load()).withRecordValues())) {
            writer.write(exchange);
            writer.write(heartbeat(0));
        }
        new TestOutput().pageWithoutLargeFrames(folder, exchange);
        browser.open(folder, "index.html#1");
        browser.await(() -> !browser.elements(".message").isEmpty());

        String command = browser.text(".exchange .notice code");
        assertEquals("wirecord explain --only Produce --client 10.0.0.7:5000 --trees -f FILE", command);

        StringWriter out = new StringWriter();
        String[] arguments = Stream.of(command.split(" "))
                .skip(1)
                .map(word -> word.equals("FILE") ? recording.toString() : word)
                .toArray(String[]::new);
        assertEquals(0, Wirecord.commandLine().setOut(new PrintWriter(out)).execute(arguments));
        assertTrue(out.toString().contains("\"record 599" + ".".repeat(1000) + "\""));
        assertFalse(out.toString().contains("Heartbeat"));
    }
}
