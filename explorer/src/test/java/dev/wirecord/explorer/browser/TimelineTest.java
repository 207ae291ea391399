package dev.wirecord.explorer.browser;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.conversation.KafkaError;
import dev.wirecord.explorer.Wirecord;
import dev.wirecord.kafka.ProduceRequest;
import dev.wirecord.net.MockBroker;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.openqa.selenium.Keys;

/** The pages of what a producer of kafka-clients and a broker say when the first attempt fails, opened as files. */
@ExtendWith(InstalledBrowser.class)
@Tag("slow")
class TimelineTest {

    private static final String ROWS = ".row";

    private static final Browser browser = Browser.shared();

    @TempDir
    private static Path folder;

    @BeforeAll
    static void write() throws Exception {
        Path recording = folder.resolve("traffic.wirecord");
        try (MockBroker kafka = MockBroker.start()) {
            kafka.exchanges().record(recording);
            kafka.on(ProduceRequest.class).onCall(1).fail(KafkaError.NOT_LEADER_OR_FOLLOWER);
            Map<String, Object> options = Map.of("bootstrap.servers", kafka.address(), "client.id", "<b>shop</b>");
            try (KafkaProducer<String, String> producer =
                    new KafkaProducer<>(options, new StringSerializer(), new StringSerializer())) {
                producer.send(new ProducerRecord<>("orders", "17", "two apples"))
                        .get();
            }
        }
        assertEquals(
                0, Wirecord.commandLine().execute("explain", "-f", recording.toString(), "--site", folder.toString()));
    }

    @BeforeEach
    void open() {
        browser.consoleMessages();
        browser.requestedAddresses();
        browser.open(folder, "index.html");
    }

    @AfterEach
    void asItWas() {
        browser.preferColours("light");
        browser.resize();
        browser.allowScripts(true);
    }

    private static void awaitExplanation() {
        browser.await(() -> browser.elements(".exchange .message").size() == 2);
    }

    @Test
    void theErrorIsFoundAndExplained() {
        int all = browser.visibleTexts(ROWS).size();
        assertTrue(all > 3, "ApiVersions, Metadata and two attempts");
        browser.choose("#api", "Produce (2)");
        assertEquals(List.of("2 of " + all), browser.visibleTexts("#left"));
        browser.element("#wrong").click();
        List<String> rows = browser.visibleTexts(ROWS);
        assertEquals(1, rows.size(), rows::toString);
        assertTrue(rows.get(0).contains("\"<b>shop</b>\""), rows.get(0));
        assertTrue(rows.get(0).endsWith("NOT_LEADER_OR_FOLLOWER"), rows.get(0));
        assertEquals(
                List.of(),
                browser.requestedAddresses().stream()
                        .filter(address -> address.contains("/frames/") || address.contains("explainer"))
                        .toList(),
                "the list does not load what only an open exchange needs");

        browser.focus(browser.element(ROWS + ":not([hidden]) > a"));
        browser.press(Keys.ENTER);
        awaitExplanation();

        String number = browser.element(ROWS + ".open").getDomAttribute("id");
        assertTrue(browser.address().endsWith("index.html?api=Produce&error=any#" + number), browser.address());
        assertTrue(browser.text("#request-" + number + " .tree").contains("two apples"));
        assertTrue(browser.text("#response-" + number + " .tree").contains("6 (NOT_LEADER_OR_FOLLOWER)"));
        browser.press(Keys.ESCAPE);
        assertEquals(List.of(), browser.visibleTexts(".exchange"));
        assertEquals(List.of(), browser.consoleMessages());
    }

    @Test
    void theSummaryIsOnTopAndTopicAndBrokerFilter() {
        assertEquals(
                List.of("\"<b>shop</b>\"", "127.0.0.1"),
                browser.visibleTexts("#summary-clients td").subList(0, 2));
        assertTrue(browser.text("#summary-clients").contains("apache-kafka-java"));
        assertTrue(browser.text("#summary-latency").contains("Produce"));
        int all = browser.visibleTexts(ROWS).size();

        browser.choose("#broker", browser.element("#broker option:last-child").getText());
        assertEquals(all, browser.visibleTexts(ROWS).size());
        browser.choose("#topic", browser.element("#topic option:last-child").getText());
        List<String> rows = browser.visibleTexts(ROWS);

        assertTrue(rows.size() >= 3 && rows.size() < all, rows::toString);
        rows.forEach(row -> assertTrue(row.contains("topic=orders"), row));
    }

    @Test
    void anAddressOpensItsExchange() {
        browser.open(folder, "index.html#response-2");
        awaitExplanation();

        assertEquals("2", browser.element(ROWS + ".open").getDomAttribute("id"));
        assertTrue(browser.element("#response-2").isDisplayed());
    }

    private static void awaitErrorsOnly() {
        browser.await(() -> browser.visibleTexts(ROWS).size() == 1);
        assertEquals("any", browser.element("#error").getDomProperty("value"));
        assertEquals("true", browser.element("#wrong").getDomAttribute("aria-pressed"));
    }

    @Test
    void filtersSurviveBackAndReload() {
        int all = browser.visibleTexts(ROWS).size();
        browser.element("#wrong").click();

        browser.element("a[href='assets/licenses.txt']").click();
        browser.await(() -> browser.address().endsWith("licenses.txt"));
        browser.back();
        awaitErrorsOnly();

        browser.reload();
        awaitErrorsOnly();

        // A link to a hidden row clears the filters, but only for its own history entry.
        browser.script("location.hash = '#1'");
        awaitExplanation();
        assertEquals(all, browser.visibleTexts(ROWS).size());
        assertEquals("", browser.element("#error").getDomProperty("value"));
        browser.back();
        awaitErrorsOnly();
    }

    @Test
    void aRowThatIsHiddenOrClosedLeavesTheAddress() {
        browser.element(ROWS + " > a").click();
        awaitExplanation();
        browser.press(Keys.ESCAPE);
        assertTrue(browser.address().endsWith("index.html"), browser.address());

        browser.element(ROWS + " > a").click();
        browser.element("#wrong").click();
        browser.reload();
        awaitErrorsOnly();
    }

    @Test
    void aLinkWithinAnExplanationOpensItsExchangeAfterAReload() {
        browser.open(folder, "index.html#response-2-tree");
        awaitExplanation();

        assertEquals("2", browser.element(ROWS + ".open").getDomAttribute("id"));
    }

    @Test
    void wordsFilterAndArrowsMove() {
        browser.type("/");
        browser.type("produce not_leader");
        assertEquals(1, browser.visibleTexts(ROWS).size());
        browser.element("#words").clear();
        browser.element("#words").sendKeys("metadata");
        browser.focus(browser.element(ROWS + ":not([hidden]) > a"));
        browser.press(Keys.END, Keys.ARROW_DOWN);

        assertTrue(
                browser.focused().getText().contains("Metadata"),
                browser.focused().getText());
    }

    @Test
    void withoutScriptsTheListIsThere() {
        browser.allowScripts(false);
        browser.open(folder, "index.html");

        assertTrue(browser.visibleTexts(ROWS).stream().anyMatch(row -> row.endsWith("NOT_LEADER_OR_FOLLOWER")));
        assertFalse(browser.element("#filters").isDisplayed());
    }

    @ParameterizedTest
    @CsvSource({"390, light", "800, dark", "1400, light", "1400, dark"})
    void itIsLegibleEverywhere(int width, String scheme) {
        browser.resize(width, 900);
        browser.preferColours(scheme);
        browser.open(folder, "index.html#2");
        awaitExplanation();

        assertEquals(List.of(), Contrast.tooFaint(browser));
        assertEquals(
                true,
                browser.script("return document.documentElement.scrollWidth <= document.documentElement.clientWidth"));
    }
}
