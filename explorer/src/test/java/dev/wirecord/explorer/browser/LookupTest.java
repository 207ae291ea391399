package dev.wirecord.explorer.browser;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.openqa.selenium.Keys;

/** Looking up errors, APIs, fields and versions. */
@ExtendWith(InstalledBrowser.class)
@Tag("slow")
@ParameterizedClass
@EnumSource(BothSites.class)
class LookupTest {

    private static final Browser browser = Browser.shared();

    @Parameter
    BothSites site;

    @AfterEach
    void resetWindow() {
        browser.resize();
    }

    private void search(String page, String text) {
        site.open(page);
        browser.paste("#query", text);
    }

    private static List<String> names() {
        return browser.visibleTexts(".entry th").stream()
                .map(name -> name.split("\\s", -1)[0])
                .toList();
    }

    private static boolean isInView(String selector) {
        return Boolean.TRUE.equals(browser.script(
                "const box = document.querySelector(arguments[0]).getBoundingClientRect();"
                        + " const found = document.elementFromPoint(box.left + 12, box.top + box.height / 2);"
                        + " return found !== null && found.closest(arguments[0]) !== null",
                selector));
    }

    @ParameterizedTest
    @CsvSource({
        "-1, UNKNOWN_SERVER_ERROR, -1",
        "NOT_LEADER_FOR_PARTITION, NOT_LEADER_OR_FOLLOWER, 6",
        "org.apache.kafka.common.errors.TimeoutException, REQUEST_TIMED_OUT, 7",
        "error 42, INVALID_REQUEST, 42",
        "Broker: Unknown topic or partition, UNKNOWN_TOPIC_OR_PARTITION, 3",
        "KafkaError{code=_X val=27}, REBALANCE_IN_PROGRESS, 27"
    })
    void findsTheErrorThatTheCommandFinds(String text, String error, String code) {
        browser.consoleMessages();
        search("search.html", text);
        assertEquals(List.of(error), names());

        browser.press(Keys.ENTER);
        browser.await(() -> browser.address().endsWith("errors.html#" + code));
        assertEquals(List.of(), browser.consoleMessages());
    }

    @ParameterizedTest
    @ValueSource(strings = {"index.html", "search.html"})
    void enterOpensTheExactName(String page) {
        search(page, "AlterPartition");
        assertEquals("AlterPartitionReassignments", names().get(0));

        browser.press(Keys.ENTER);
        browser.await(() -> browser.title().startsWith("AlterPartition v"));
    }

    @Test
    void searchFiltersAfterAReloadAndAfterBack() {
        search("search.html", "rack id");
        browser.reload();
        assertTrue(names().contains("rackId"));

        browser.element("#query").clear();
        browser.element("#query").sendKeys("leader epoch");
        List<String> found = names();
        assertTrue(found.contains("leaderEpoch") && !found.contains("rackId"), found::toString);

        browser.press(Keys.ENTER);
        browser.await(() -> browser.address().endsWith(".LeaderEpoch"));
        browser.back();
        browser.await(() -> names().equals(found));
        assertEquals("leader epoch", browser.element("#query").getDomProperty("value"));
    }

    @ParameterizedTest
    @ValueSource(ints = {390, 1024, 1280})
    void aFieldOpensSelectedInAVersionThatHasIt(int width) {
        browser.resize(width, 800);
        search("search.html", "retentionTimeMs");
        browser.press(Keys.ENTER);

        for (int load = 0; load < 2; load++) {
            browser.await(() -> !browser.elements("#request .inspector .hex").isEmpty());
            assertEquals("OffsetCommit v4", browser.title());
            assertEquals(List.of("RetentionTimeMs"), browser.visibleTexts(".tree .on b"));
            assertTrue(isInView(".tree .on"), "the field is in view");
            assertTrue(isInView("#request .inspector .hex"), "its bytes are in view");
            browser.reload();
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {390, 1024})
    void thePanelHasTheBytesOfTheSelectedField(int width) {
        browser.resize(width, 800);
        site.open("AddOffsetsToTxn-v4.html");

        browser.tap(browser.element("#response .tree [data-field$='.ErrorCode']"));
        // CONCURRENT_TRANSACTIONS is error 51.
        assertEquals(List.of("00 33"), browser.visibleTexts(".inspector .hex"));
        assertTrue(isInView("#response .inspector .hex"));

        site.open("Produce-v9.html");
        browser.script("document.querySelector(\"#request .tree [data-field$='.Records']\").click()");
        String hex = browser.visibleTexts(".inspector .hex").get(0);
        assertTrue(hex.matches("([0-9a-f]{2} ){32}\u2026 \\(\\d+ bytes\\)"), hex);
    }

    @ParameterizedTest
    @CsvSource({"12, From v11 to v12", "4, From v4 to v5"})
    void compareOpensTheVersionThatWasShown(int version, String pair) {
        site.open("Fetch-v" + version + ".html");
        browser.element(".compare").click();
        browser.await(() -> browser.visibleTexts(".pair h2").equals(List.of(pair)));

        browser.reload();
        assertEquals(List.of(pair), browser.visibleTexts(".pair h2"));
        assertTrue(pair.endsWith("v" + browser.element("#to").getDomProperty("value")));
    }

    @Test
    void aRemovedVersionSaysWhenKafkaRemovedIt() {
        site.open("Fetch-v2.html");
        assertEquals(
                "Kafka 4.0 removed this version. The last release that supports it is Kafka 3.9.",
                browser.text(".lead"));
        assertFalse(browser.elements("a[href='Fetch-v4.html']").isEmpty());

        site.open("LeaderAndIsr.html");
        assertTrue(browser.text(".lead").startsWith("Kafka 4.0 removed this API."), browser.text(".lead"));
    }
}
