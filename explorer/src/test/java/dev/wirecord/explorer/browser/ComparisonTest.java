package dev.wirecord.explorer.browser;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.openqa.selenium.Keys;

/** What changed between two versions. */
@ExtendWith(InstalledBrowser.class)
@Tag("slow")
class ComparisonTest {

    private static final Browser browser = Browser.shared();

    @BeforeEach
    void openPage() {
        browser.open(TestSite.folder(), "Fetch.html");
        browser.element(".compare").click();
        browser.await(() -> browser.title().equals("Fetch, versions compared"));
    }

    private static List<String> shownPair() {
        return browser.visibleTexts(".pair h2");
    }

    @Test
    void theLastStepIsShownFirst() {
        assertEquals(List.of("From v17 to v18"), shownPair());
        assertEquals(
                List.of("topics[].partitions[].highWatermark: int64, tag 1, default 9223372036854775807, ignorable"),
                browser.visibleTexts(".pair .changes li > :last-child"));
        assertEquals(List.of("added"), browser.visibleTexts(".change"));
    }

    @Test
    void twoListsChooseThePair() {
        browser.choose("#from", "12");
        browser.choose("#to", "13");

        browser.await(() -> shownPair().equals(List.of("From v12 to v13")));
        assertTrue(browser.address().endsWith("Fetch-versions.html#v12-v13"), browser.address());
        // Topic names give way to ids: those of 16 bytes for those of one.
        assertEquals(
                List.of(
                        "removed topics[].topic",
                        "added topics[].topicId: uuid, ignorable",
                        "removed forgottenTopicsData[].topic",
                        "added forgottenTopicsData[].topicId: uuid, ignorable"),
                browser.visibleTexts("#v12-v13 h3:first-of-type ~ ul:first-of-type li").stream()
                        .map(text -> text.replaceAll("\\s+", " "))
                        .toList());
        assertTrue(
                browser.visibleTexts(".pair .quiet").contains("Smallest message: 87 bytes, then 117 (+30)."),
                browser.visibleTexts(".pair .quiet").toString());
        assertEquals(List.of("v12", "v13"), browser.visibleTexts("div:nth-of-type(2) > .matrix thead .chosen"));
        assertTrue(browser.visibleTexts(".matrix .differs th").contains("Topic string"));
    }

    @Test
    void theOrderOfTheTwoDoesNotMatter() {
        browser.choose("#from", "18");
        browser.choose("#to", "4");

        browser.await(() -> shownPair().equals(List.of("From v4 to v18")));
    }

    @Test
    void theKeyboardMovesOneVersionPastTheOther() {
        browser.open(TestSite.folder(), "Fetch-versions.html#v5-v7");
        browser.focus(browser.element("#from"));

        browser.press(Keys.ARROW_DOWN, Keys.ARROW_DOWN);
        assertEquals(List.of("Choose two different versions."), browser.visibleTexts("#pairs > *"));

        browser.press(Keys.ARROW_DOWN, Keys.ARROW_DOWN);
        assertEquals(List.of("From v7 to v9"), shownPair());

        browser.press(Keys.TAB, Keys.ARROW_DOWN, Keys.ARROW_DOWN, Keys.ARROW_DOWN, Keys.ARROW_DOWN);
        assertEquals(List.of("From v9 to v11"), shownPair());
        assertEquals(browser.element("#to"), browser.focused());
        assertTrue(browser.address().endsWith("#v9-v11"), browser.address());
    }

    @Test
    void aLinkScrollsToItsPairAndBackReturnsToTheChosenOne() {
        browser.choose("#from", "12");
        browser.element("details summary").click();
        browser.element("a[href='#v4-v5']").click();

        assertEquals(List.of("From v4 to v5"), shownPair());
        browser.await(() -> Boolean.TRUE.equals(
                browser.script("return document.getElementById('v4-v5').getBoundingClientRect().top >= 0")));

        browser.back();
        browser.await(() -> shownPair().equals(List.of("From v12 to v18")));
    }

    @Test
    void anAddressNamesAPair() {
        browser.open(TestSite.folder(), "Fetch-versions.html#v11-v12");

        assertEquals(List.of("From v11 to v12"), shownPair());
        assertTrue(browser.visibleTexts(".pair .changes li > :last-child")
                .contains("compact lengths, and a tag section after every struct"));
        assertEquals("11", browser.element("#from").getDomProperty("value"));
    }

    @Test
    void anAddressWithAMissingVersionGetsANote() {
        for (BothSites site : BothSites.values()) {
            site.open("Fetch-versions.html#v3-v4");
            assertEquals(
                    List.of("This page has no v3: it compares v4 to v18. It shows the last two versions instead."),
                    browser.visibleTexts(".notice"));
            browser.choose("#from", "4");
            assertEquals(List.of(), browser.visibleTexts(".notice"));

            site.open("Fetch-versions.html#v13-v12");
            assertEquals(List.of("From v12 to v13"), shownPair());
        }
    }

    @Test
    void withoutScriptsLinksChooseThePair() {
        browser.allowScripts(false);
        try {
            browser.open(TestSite.folder(), "Fetch-versions.html");
            assertEquals(List.of("From v17 to v18"), shownPair());

            browser.element("details summary").click();
            browser.element("a[href='#v4-v5']").click();

            assertEquals(List.of("From v4 to v5"), shownPair());
        } finally {
            browser.allowScripts(true);
        }
    }
}
