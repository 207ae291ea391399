package dev.wirecord.explorer.browser;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.codec.CodecEntry;
import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.conversation.ApiKeys;
import dev.wirecord.explain.Explainer;
import dev.wirecord.explain.MessageTree;
import dev.wirecord.explain.SmallestMessage;
import dev.wirecord.explorer.input.FoundMessages;
import dev.wirecord.explorer.input.InputException;
import dev.wirecord.explorer.input.InputReader;
import dev.wirecord.explorer.input.MessageChoice;
import dev.wirecord.explorer.older.OlderKafka;
import dev.wirecord.explorer.site.MessageView;
import dev.wirecord.explorer.site.MessageViews;
import dev.wirecord.explorer.site.Templates;
import dev.wirecord.explorer.site.paging.InputPages;
import dev.wirecord.explorer.site.paging.Pager;
import dev.wirecord.frame.Frames;
import dev.wirecord.frame.RequestHeader;
import dev.wirecord.kafka.ProduceRequestBuilder;
import dev.wirecord.kafka.ProduceRequest_PartitionProduceDataBuilder;
import dev.wirecord.kafka.ProduceRequest_TopicProduceDataBuilder;
import dev.wirecord.record.Compression;
import dev.wirecord.record.RecordBatchBuilder;
import dev.wirecord.schema.MessageSchema;
import dev.wirecord.schema.MessageType;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.Keys;

/** The explainer in Chromium, on a page that is opened as a file, against the one that runs here. */
@ExtendWith(InstalledBrowser.class)
@Tag("slow")
class BrowserExplainerTest {

    /** The code that a page loads, compressed as servers send it. The schemas grow with Kafka, and are not counted. */
    private static final int MOST_KILOBYTES = 280;

    /** How many messages a script explains, so that it is done in time on a busy machine. */
    private static final int AT_ONCE = 100;

    /** So much time is between records that the last are from years of five digits. */
    private static final long MILLIS_APART = 23_456_789_012_345L;

    private static final String HEARTBEAT = "00000017 000c 0004 0000002a 0002 6d65 00 02 67 00000001 02 6d 00 00";

    /** The same in a packet, from 10.0.0.1 to 10.0.0.2. */
    private static final String PACKET =
            "450000430000400040060000 0a000001 0a000002 c350238400000080000001fe5018ffff00000000" + HEARTBEAT;

    /** As kafka-clients logs it. */
    private static final String LOGGED =
            "Sending HEARTBEAT request with header RequestHeader(apiKey=HEARTBEAT, apiVersion=4, clientId=me, correlationId=42, headerVersion=2)"
                    + " and timeout 30000 to node 1: HeartbeatRequestData(groupId='g', generationId=1, memberId='m',"
                    + " groupInstanceId=null)";

    private static final CodecRegistry REGISTRY = CodecRegistry.load();
    private static final Explainer EXPLAINER = new Explainer(REGISTRY);
    private static final Browser browser = Browser.shared();

    private final Random random = new Random(2);
    private final List<Case> cases = new ArrayList<>();

    /** What is put in, what the caller of the script says of it, and what is expected. */
    private record Case(String text, Map<String, Object> options, String html) {}

    @BeforeEach
    void open() {
        browser.consoleMessages();
        browser.open(TestSite.folder(), "explain.html");
    }

    @Test
    void everyMessageIsExplainedAsOnTheServer() {
        for (CodecEntry entry : REGISTRY.entries()) {
            for (int version = entry.versions().lowest();
                    version <= entry.versions().highest();
                    version++) {
                add(entry, version);
            }
        }
        for (Compression compression : Compression.values()) {
            byte[] frame = produce(compression, 30);
            addRequest(frame);
            // How far zstd reads damaged bytes depends on the processor.
            for (int i = 0; i < 20 && compression != Compression.ZSTD; i++) {
                addRequest(damaged(frame));
            }
        }
        String isLong = HexFormat.of().formatHex(produce(Compression.NONE, 300));
        add(isLong, Pager.OVERVIEW);
        add(isLong, 1);
        String value = "\"J\u00fcrgen\" \\ \ud83d\ude00\n\u202e".repeat(5000);
        for (Compression compression : List.of(Compression.NONE, Compression.GZIP)) {
            for (int page = 0; page <= 3; page++) {
                add(HexFormat.of().formatHex(ProduceFrames.of(compression, 1, 1, _ -> value)), page);
            }
        }
        String response = HexFormat.of().formatHex(SmallestMessage.response(REGISTRY, ApiKeys.HEARTBEAT, 4));
        for (String text : List.of(response, HEARTBEAT + HEARTBEAT + response, PACKET, LOGGED, "no bytes", "")) {
            add(text, Pager.OVERVIEW);
        }
        // Too short, without the header's tag section, little-endian, without a size, and with a wrong correlation id.
        for (String faulty : List.of(
                "00000007 0000002a 00 0102",
                "0000000b 0000002a 01020304 001b 00",
                "0c000000 0000002a 00 01020304 001b 00",
                "0000002a 00 01020304 001b 00",
                "0000000c 0000002b 00 01020304 001b 00")) {
            add(HEARTBEAT + faulty, Pager.OVERVIEW);
        }
        add("{ok,<<0,0,0,14,18:16,0:16,7:32,4:16,\"test\">>}", Pager.OVERVIEW);
        add("\033[1;32m" + HEARTBEAT + "\033[0m", Pager.OVERVIEW);
        add("|00000000| 00 00 00 06 00 00 00 07 | 00 00                   |00000000|00      |", Pager.OVERVIEW);
        add("(".repeat(20_000), Pager.OVERVIEW);
        add("[".repeat(20_000) + HEARTBEAT, Pager.OVERVIEW);
        add(" ".repeat(300_000) + HEARTBEAT, Pager.OVERVIEW);
        // Kafka 4 no longer has this version.
        addRequest(SmallestMessage.request(OlderKafka.registry(), 1, 0));
        addRequest("GET / HTTP/1.1\r\n\r\n".getBytes(StandardCharsets.US_ASCII));

        List<Number> hashes = new ArrayList<>();
        for (int i = 0; i < cases.size(); i += AT_ONCE) {
            hashes.addAll(hashes(cases.subList(i, Math.min(cases.size(), i + AT_ONCE))));
        }

        for (int i = 0; i < cases.size(); i++) {
            if (hashes.get(i).intValue() != cases.get(i).html.hashCode()) {
                assertEquals(cases.get(i).html, explained(cases.get(i)), cases.get(i).text);
            }
        }
    }

    @Test
    void enumConstantsAreNamed() {
        String about = REGISTRY.codec("HeartbeatRequest")
                .schema()
                .body()
                .field("GenerationId")
                .orElseThrow()
                .about();
        browser.script(
                "wirecord.schemas = wirecord.schemas.split(arguments[0]).join(arguments[1])",
                about,
                "Enum codes: -1 = \u65b0\ud840\udc00, 1 = Gr\u00f6\u00dfe_$1.");

        String html = (String) explainedBytes(HexFormat.of().parseHex(HEARTBEAT.replace(" ", "")), Map.of());

        assertTrue(html.contains("(Gr\u00f6\u00dfe_$1)"), html);
    }

    /** The hashes of what the browser makes of the cases; the texts would take long to get here. */
    @SuppressWarnings("unchecked") // a script's list of numbers is one
    private static List<Number> hashes(List<Case> some) {
        return (List<Number>) browser.script(
                """
                function hash(text) {
                  let sum = 0;
                  for (let i = 0; i < text.length; i++) {
                    sum = (Math.imul(31, sum) + text.charCodeAt(i)) | 0;
                  }
                  return sum;
                }
                return arguments[0].map(([text, options]) => {
                  const found = wirecord.explainText(text, options);
                  return hash(found.error || found.html);
                });
                """, some.stream().map(each -> List.of(each.text, each.options)).toList());
    }

    private static Object explained(Case each) {
        return browser.script(
                "const found = wirecord.explainText(arguments[0], arguments[1]); return found.error || found.html",
                each.text,
                each.options);
    }

    private void add(CodecEntry entry, int version) {
        if (entry.type() == MessageType.REQUEST) {
            byte[] frame = SmallestMessage.request(REGISTRY, entry.apiKey(), version);
            addRequest(frame);
            if (version % 5 == 0) {
                addRequest(damaged(frame));
            }
        } else if (entry.type() == MessageType.RESPONSE) {
            byte[] frame = SmallestMessage.response(REGISTRY, entry.apiKey(), version);
            addResponse(frame, entry.apiKey(), version);
            if (version % 5 == 0) {
                addResponse(damaged(frame), entry.apiKey(), version);
            }
        } else {
            MessageSchema schema = REGISTRY.codec(entry.name()).schema();
            byte[] body = SmallestMessage.body(schema, version);
            add(body, new MessageChoice(schema.name(), String.valueOf(version), false));
        }
    }

    private void addRequest(byte[] frame) {
        add(HexFormat.of().formatHex(frame), Pager.OVERVIEW);
    }

    private void addResponse(byte[] frame, int apiKey, int version) {
        add(frame, new MessageChoice(REGISTRY.response(apiKey).name(), String.valueOf(version), true));
    }

    private void add(byte[] bytes, MessageChoice choice) {
        add(HexFormat.of().formatHex(bytes), choice, Pager.OVERVIEW);
    }

    private void add(String text, int page) {
        add(text, MessageChoice.AUTOMATIC, page);
    }

    private void add(String text, MessageChoice choice, int page) {
        String html;
        try {
            html = html(new InputPages(REGISTRY, new InputReader(REGISTRY).text(text), choice).page(page), true);
        } catch (InputException e) {
            html = e.getMessage();
        }
        Map<String, Object> options = Map.of(
                "message",
                choice.message(),
                "version",
                choice.version(),
                "frame",
                choice.isFrame() ? "yes" : "no",
                "page",
                page);
        cases.add(new Case(text, options, text.isEmpty() ? FoundMessages.EMPTY : html));
    }

    private static String html(InputPages.Page page, boolean hasLegend) {
        return Templates.render(
                "explained",
                Map.of("notes", page.notes(), "views", page.views(), "pager", page.pager(), "hasLegend", hasLegend));
    }

    /** A request that is cut off, or in which a byte is another. */
    private byte[] damaged(byte[] frame) {
        if (random.nextInt(4) == 0) {
            return Arrays.copyOf(frame, random.nextInt(frame.length));
        }
        byte[] damaged = frame.clone();
        damaged[random.nextInt(frame.length)] = (byte) random.nextInt();
        return damaged;
    }

    private static byte[] produce(Compression compression, int records) {
        RecordBatchBuilder batch = new RecordBatchBuilder().compression(compression);
        for (int i = 0; i < records; i++) {
            batch.append(
                    i * MILLIS_APART,
                    null,
                    ("{\"order\": " + i + ", \"name\": \"J\u00fcrgen\"}").getBytes(StandardCharsets.UTF_8));
        }
        return new Frames(REGISTRY)
                .encodeRequest(
                        new RequestHeader(0, 9, 1, "me"),
                        new ProduceRequestBuilder()
                                .topicData(List.of(new ProduceRequest_TopicProduceDataBuilder()
                                        .name("orders")
                                        .partitionData(List.of(new ProduceRequest_PartitionProduceDataBuilder()
                                                .records(batch.build())
                                                .build()))
                                        .build()))
                                .build());
    }

    /** With the options that the manual has for pages of one's own. */
    @Test
    void otherPagesExplainSingleMessages() {
        byte[] response = SmallestMessage.response(REGISTRY, ApiKeys.METADATA, 12);
        MessageSchema assignment = REGISTRY.codec("ConsumerProtocolAssignment").schema();
        byte[] body = SmallestMessage.body(assignment, 0);

        assertExplained(
                EXPLAINER.response(ByteBuffer.wrap(response), ApiKeys.METADATA, 12),
                response,
                Map.of("api", 3, "version", 12, "kind", "response", "id", "one", "heading", "First"));
        assertExplained(
                EXPLAINER.body(assignment, 0, body),
                body,
                Map.of("api", assignment.name(), "version", 0, "frame", false, "id", "one", "heading", "First"));
        assertTrue(
                String.valueOf(explainedBytes("GET / HTTP/1.1\r\n\r\n".getBytes(StandardCharsets.US_ASCII), Map.of()))
                        .startsWith("<p class=\"failure\" role=\"alert\">This is "));
    }

    @Test
    void otherPagesAreToldWhatIsNotExplained() {
        byte[] two = HexFormat.of().parseHex("0000000600000007000000000006000000080000");
        byte[] request = HexFormat.of().parseHex(HEARTBEAT.replace(" ", ""));

        assertTrue(String.valueOf(explainedBytes(two, Map.of("api", 12, "version", 0, "kind", "response")))
                .contains("Only the first 10 of 20 bytes are explained."));
        assertTrue(
                String.valueOf(explainedBytes(request, Map.of("api", "Fetch"))).contains("FetchRequest is chosen"));
        assertTrue(
                String.valueOf(explainedBytes(request, Map.of("frame", false))).contains("specify the option api"));
    }

    @Test
    void savedLinksWithBytesStillOpen() {
        // An ApiVersions request, in base64 and as a stored block of deflate.
        for (String fragment : List.of("bytes=AAAADgASAAAAAAAHAAR0ZXN0", "deflated=ARIA7f8AAAAOABIAAAAAAAcABHRlc3Q")) {
            browser.open(TestSite.folder(), "explain.html#" + fragment);
            browser.await(() -> !browser.elements(".tree").isEmpty());

            assertTrue(browser.text(".title").startsWith("ApiVersionsRequest v0"), fragment);
        }
    }

    private static void assertExplained(MessageTree expected, byte[] bytes, Map<String, Object> options) {
        MessageView view = MessageViews.of(REGISTRY, "one", "First", expected);
        assertEquals(
                html(new InputPages.Page(List.of(), List.of(view), Pager.NONE), false), explainedBytes(bytes, options));
    }

    private static Object explainedBytes(byte[] bytes, Map<String, Object> options) {
        return browser.script(
                "return wirecord.explain(Uint8Array.from(arguments[0].match(/../g), (digits) => parseInt(digits, 16)),"
                        + " arguments[1])",
                HexFormat.of().formatHex(bytes),
                options);
    }

    @Test
    void bytesAreReadInTheFormsThatPeopleHave() {
        byte[] frame = HexFormat.of().parseHex(HEARTBEAT.replace(" ", ""));
        String dump = """
            00000000: 0000 0017 000c 0004 0000 002a 0002 6d65  ...........*..me
            00000010: 0002 6700 0000 0102 6d00 00              ..g.....m..
            """;
        String base64 = Base64.getEncoder().encodeToString(frame);
        for (String text : List.of(HEARTBEAT, dump, Arrays.toString(frame), base64)) {
            assertEquals(
                    Arrays.toString(frame),
                    browser.script(
                            "return '[' + new Int8Array(wirecord.explainText(arguments[0], {}).bytes).join(', ') + ']'",
                            text),
                    text);
        }
        assertEquals("This is JSON.", browser.script("return wirecord.explainText('{}', {}).error.slice(0, 13)"));
    }

    @Test
    void aStoredOffsetCommitIsExplainedAfterItsPrefix() {
        browser.element("#input").sendKeys("0004 0000000000001388 ffffffff 01 0000019b76daa800 00");
        browser.choose("#message", "OffsetCommitValue");
        browser.element("form button").click();
        browser.await(() -> !browser.elements(".tree").isEmpty());

        assertEquals(List.of(), browser.visibleTexts(".failure"));
        assertTrue(browser.text(".tree").contains("= 5000"), browser.text(".tree"));
    }

    @Test
    void aResponseThatMayBeAMalformedRequestNamesThatRequest() {
        // FindCoordinator v3 without its last tagged field count
        browser.element("#input").sendKeys("00000018 000a 0003 00000001 0004 74657374 00 08 62696c6c696e67 00");
        browser.element("form button").click();
        browser.await(() -> !browser.elements(".tree").isEmpty());

        String text = browser.text("#explained");
        assertTrue(text.contains("may instead be a malformed FindCoordinatorRequest v3"), text);
    }

    @Test
    void aLinkOpensTheSameMessage() {
        browser.element("#input").sendKeys(HEARTBEAT);
        browser.element("form button").click();
        browser.await(() -> !browser.elements("#link").isEmpty());
        String tree = browser.text(".tree");
        assertTrue(tree.contains("= \"me\" (int16 len=2)"));
        assertEquals(
                true, browser.script("return new Error().stack.includes('\\n')"), "errors of the page have traces");

        browser.open(browser.element("#link").getDomProperty("href"));
        browser.await(() -> !browser.elements(".tree").isEmpty());

        assertEquals(tree, browser.text(".tree"));
        browser.hover(browser.elements("[role=gridcell]").get(17));
        assertTrue(browser.element(".inspector").getText().contains("GroupId"));
        assertEquals(List.of(), browser.consoleMessages());
    }

    @Test
    void theKeyboardGoesOnInTheExplanationWhichIsThereForWhoComesBack() {
        browser.element("#input").sendKeys(HEARTBEAT);
        browser.focus(browser.element("form button"));
        browser.press(Keys.ENTER);
        browser.await(() -> !browser.elements("#link").isEmpty());
        assertEquals("explained", browser.focused().getDomAttribute("id"));
        browser.press(Keys.TAB);
        assertEquals("link", browser.focused().getDomAttribute("id"));

        browser.element("a[href='errors.html']").click();
        browser.await(() -> browser.title().equals("Error codes"));
        browser.back();
        browser.await(() -> !browser.elements("#link").isEmpty());
        assertTrue(browser.text(".tree").contains("= \"me\" (int16 len=2)"));
    }

    @Test
    void withoutScriptsThePageSaysWhatToDo() {
        browser.allowScripts(false);
        try {
            browser.open(TestSite.folder(), "explain.html");
            assertTrue(browser.visibleTexts("main p").toString().contains("wirecord serve"));
        } finally {
            browser.allowScripts(true);
        }
    }

    @Test
    void thePageLoadsFast() throws IOException {
        ByteArrayOutputStream compressed = new ByteArrayOutputStream();
        for (String script : List.of("explainer.js", "explain.js")) {
            Path file = TestSite.folder().resolve("assets").resolve(script);
            try (GZIPOutputStream gzip = new GZIPOutputStream(compressed)) {
                gzip.write(Files.readAllBytes(file));
            }
        }
        assertTrue(compressed.size() < MOST_KILOBYTES * 1000, compressed.size() + " bytes");
    }

    @Test
    void theErrorOfABadFileIsVisibleAfterAGoodFile(@TempDir Path folder) throws IOException {
        Path good = Files.writeString(folder.resolve("good.txt"), "0000000e 0012 0000 00000007 0004 74657374");
        Path bad = Files.writeString(folder.resolve("bad.txt"), "0000000e 0012 0000 00000007 0004 7465737O");
        browser.open(TestSite.folder(), "explain.html");

        browser.element("#file").sendKeys(good.toString());
        browser.await(() -> !browser.elements("#link").isEmpty());
        browser.script(
                "const files = new DataTransfer(); files.items.add(new File([arguments[0]], 'bad.txt'));"
                        + " dispatchEvent(new DragEvent('drop', {dataTransfer: files}));",
                Files.readString(bad));
        browser.await(() -> !browser.elements("#error").isEmpty());

        assertTrue(browser.element("#error").isDisplayed());
        assertEquals("", browser.text("#explained"));
    }
}
