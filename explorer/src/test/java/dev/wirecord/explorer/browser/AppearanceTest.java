package dev.wirecord.explorer.browser;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.openqa.selenium.Keys;

/** Pages are legible, in both themes and on a phone, and ask nobody for anything. */
@ExtendWith(InstalledBrowser.class)
@Tag("slow")
class AppearanceTest {

    private static final List<String> PAGES = List.of(
            "index.html",
            "search.html",
            "releases.html",
            "errors.html",
            "enumerations.html",
            "AddOffsetsToTxn-v4.html",
            "Fetch-v13.html",
            "Fetch-versions.html",
            "ConsumerProtocolSubscription.html");

    private static final Browser browser = Browser.shared();

    @AfterEach
    void asItWas() {
        browser.preferColours("light");
        browser.resize();
    }

    @ParameterizedTest
    @ValueSource(strings = {"light", "dark"})
    void everyTextStandsOutFromItsBackground(String scheme) {
        browser.preferColours(scheme);
        for (String page : PAGES) {
            browser.open(TestSite.folder(), page);
            if (!browser.elements("[role=gridcell]").isEmpty()) {
                browser.element("[role=gridcell]").click();
                browser.script("document.querySelectorAll('details').forEach(d => d.open = true)");
            }

            assertEquals(List.of(), Contrast.tooFaint(browser), page);
        }
    }

    private static String background() {
        return (String) browser.script("return getComputedStyle(document.body).backgroundColor");
    }

    @Test
    void theSystemChoosesDarkAndTheButtonTurnsItBack() {
        browser.open(TestSite.folder(), "index.html");
        String light = background();
        browser.preferColours("dark");
        String dark = background();
        assertNotEquals(light, dark);

        browser.open(TestSite.folder(), "index.html");
        assertEquals("Light theme", browser.element("#theme").getText());
        browser.element("#theme").click();
        assertEquals(light, background());
        assertEquals("Dark theme", browser.element("#theme").getText());

        browser.open(TestSite.folder(), "Fetch.html");
        assertEquals(light, background(), "the choice holds for the next page");
        browser.script("localStorage.clear()");
    }

    @Test
    void paperIsLightAndNothingOnItIsCutOff() {
        browser.open(TestSite.folder(), "releases.html");
        String light = background();
        browser.element("#theme").click();
        assertNotEquals(light, background());
        browser.print(true);
        try {
            assertEquals(light, background());
            assertEquals(List.of(), Contrast.tooFaint(browser));
            assertEquals(
                    List.of("visible", "none"),
                    browser.script("const style = getComputedStyle(document.querySelector('.scroll'));"
                            + " return [style.overflow, style.maxHeight]"));
        } finally {
            browser.print(false);
            browser.script("localStorage.clear()");
        }
    }

    @ParameterizedTest
    @CsvSource({"390, 844", "320, 640", "1280, 900"})
    void noPageScrollsSideways(int width, int height) {
        browser.resize(width, height);
        for (String page : PAGES) {
            browser.open(TestSite.folder(), page);

            assertEquals(
                    List.of(true, true),
                    browser.script(
                            "const root = document.documentElement; return [innerWidth === arguments[0], "
                                    + "Math.max(root.scrollWidth, document.body.scrollWidth) <= root.clientWidth]",
                            width),
                    page);
        }
    }

    @Test
    void aPhoneShowsEightBytesInARow() {
        browser.resize(390, 844);
        browser.open(TestSite.folder(), "AddOffsetsToTxn-v4.html");

        assertEquals(
                List.of("0", "1", "2", "3", "4", "5", "6", "7"),
                browser.visibleTexts("#smallest-request [role=columnheader]:not(.corner)"));
        assertEquals(
                List.of("0000", "0008", "0010", "0018"), browser.visibleTexts("#smallest-request [role=rowheader]"));
        double first = top(7);
        assertTrue(top(8) > first, "the ninth byte is below the eighth");
        browser.focus(browser.element("#smallest-request [role=gridcell]"));
        browser.press(Keys.ARROW_DOWN);
        assertEquals(browser.elements("#smallest-request [role=gridcell]").get(8), browser.focused());
    }

    @Test
    void noByteIsCutOffBesideAScrollBar() {
        // A window of 1400 pixels at 200 %.
        browser.resize(700, 450);
        browser.open(TestSite.folder(), "Fetch-v13.html");

        assertEquals(
                List.of(true, true),
                browser.script("const grid = document.querySelector('.grid');"
                        + " return [grid.scrollHeight > grid.clientHeight, grid.scrollWidth <= grid.clientWidth]"));
    }

    private static double top(int offset) {
        return browser.elements("#smallest-request [role=gridcell]")
                .get(offset)
                .getRect()
                .getY();
    }

    @ParameterizedTest
    @CsvSource({"390, 844", "1280, 900"})
    void aTableOfVersionsKeepsItsHeadsInView(int width, int height) {
        browser.resize(width, height);
        for (String page : List.of("releases.html", "Fetch-versions.html")) {
            browser.open(TestSite.folder(), page);

            assertEquals(List.of(true, true), browser.script("""
                            const table = document.querySelector(".matrix");
                            const row = table.rows[table.rows.length - 1];
                            row.lastElementChild.scrollIntoView({ block: "nearest" });
                            const isSeen = cell => {
                              const place = cell.getBoundingClientRect();
                              return cell.contains(document.elementFromPoint(place.x + 5, place.y + place.height / 2));
                            };
                            return [isSeen(table.querySelector("thead th")), isSeen(row.firstElementChild)];
                            """), page);
        }
    }

    @Test
    void nothingIsAskedOfAnybodyAndNothingIsWrong() {
        browser.requestedAddresses();
        for (String page : PAGES) {
            browser.open(TestSite.folder(), page);
        }

        List<String> addresses = browser.requestedAddresses();
        assertTrue(addresses.stream().anyMatch(address -> address.endsWith("site.css")), addresses.toString());
        assertEquals(
                List.of(),
                addresses.stream()
                        .filter(address -> !address.startsWith("file://") && !address.equals("about:blank"))
                        .toList());
        assertEquals(List.of(), browser.consoleMessages());
    }

    @Test
    void theLinkToTheContentIsTheFirstThatTabReaches() {
        browser.open(TestSite.folder(), "AddOffsetsToTxn-v4.html");
        browser.press(Keys.TAB);

        assertEquals("Skip to the content", browser.focused().getText());
        assertTrue(browser.focused().getRect().getX() >= 0);
        browser.press(Keys.ENTER);
        assertEquals("main", browser.focused().getDomAttribute("id"));
    }
}
