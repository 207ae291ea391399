package dev.wirecord.explorer.browser;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.explorer.serve.PageServer;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.openqa.selenium.Keys;

/** Finding fields, errors and proposals, in a folder and on a server. */
@ExtendWith(InstalledBrowser.class)
@Tag("slow")
class SearchTest {

    private static final Browser browser = Browser.shared();

    private static List<String> names() {
        return browser.visibleTexts(".entry th").stream()
                .map(name -> name.split("\\s", -1)[0])
                .toList();
    }

    @Test
    void theIndexLeadsOnWithTheSameWords() {
        browser.open(TestSite.folder(), "index.html");
        browser.type("/");
        browser.type("unknown topic id");
        browser.element("#more").click();
        browser.await(() -> browser.title().equals("Search"));

        assertEquals("unknown topic id", browser.element("#query").getDomProperty("value"));
        assertEquals(List.of("UNKNOWN_TOPIC_ID"), names().subList(0, 1));
        assertEquals(List.of("Errors", "Kafka Improvement Proposals"), browser.visibleTexts("caption"));
    }

    @Test
    void typingFiltersFields() {
        browser.open(TestSite.folder(), "search.html");
        browser.type("/");
        browser.type("rack id");

        assertEquals("rackId", names().get(0));
        browser.press(Keys.ENTER);
        browser.await(() -> browser.address().contains("#request-"));
    }

    @ParameterizedTest
    @CsvSource({
        "STATIC, index.html, Fetch v12, Fetch-v12.html",
        "SERVED, search.html, FetchRequest version 12, Fetch-v12.html",
        "STATIC, index.html, Fetch 12, Fetch-v12.html",
        "SERVED, search.html, Fetch 12, Fetch-v12.html",
        "STATIC, search.html, fetch v2, Fetch-v2.html",
        "SERVED, index.html, api key 18, ApiVersions.html",
        "STATIC, search.html, API key 18, ApiVersions.html"
    })
    void aVersionOrAKeyOpensItsPage(BothSites site, String page, String text, String expected) {
        site.open(page);
        browser.paste("#query", text);
        browser.press(Keys.ENTER);

        browser.await(() -> !browser.address().contains(page));
        assertTrue(browser.address().endsWith("/" + expected), browser.address());
    }

    @ParameterizedTest
    @EnumSource(BothSites.class)
    void theFilteredIndexHasNoEmptyTable(BothSites site) {
        site.open("index.html?q=heartbeat+v99");

        assertEquals(List.of("APIs"), browser.visibleTexts("caption"));
        assertEquals(" (has no v99)", browser.element(".entry:not([hidden]) a").getDomAttribute("data-suffix"));
    }

    @Test
    void aMissingPageLinksToTheIndex() {
        BothSites.SERVED.open("no/such/page.html");
        assertEquals("Page not found", browser.text("h1"));
        assertTrue(browser.element("#theme").isDisplayed(), "the assets are found");

        browser.element("main a").click();
        browser.await(() -> browser.title().equals("All Kafka APIs"));
    }

    @Test
    void theScriptAndTheServerFindTheSame() throws IOException {
        try (PageServer server = PageServer.start(CodecRegistry.load(), 0)) {
            for (String text : List.of(
                    "topic id",
                    "42",
                    "KIP-516",
                    "TxnOffset",
                    "FetchRequest",
                    "apiKey=1, apiVersion=12",
                    "Fetch v12",
                    "Fetch 12",
                    "valid",
                    "replica not",
                    "-1",
                    "error 42",
                    "kafka.errors.NotLeaderForPartitionException",
                    "\u00fc")) {
                browser.open(TestSite.folder(), "search.html");
                browser.paste("#query", text);
                List<String> byScript = names();

                browser.allowScripts(false);
                try {
                    browser.open(server.address() + "search.html");
                    browser.element("#query").sendKeys(text, Keys.ENTER);
                    browser.await(() -> browser.address().contains("?q="));
                    assertEquals(byScript, names(), text);
                } finally {
                    browser.allowScripts(true);
                }
            }
        }
    }
}
