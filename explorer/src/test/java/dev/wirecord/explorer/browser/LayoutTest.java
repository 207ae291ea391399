package dev.wirecord.explorer.browser;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Measures the protocol pages on a phone, a tablet and two laptops. */
@ExtendWith(InstalledBrowser.class)
@Tag("slow")
class LayoutTest {

    /** Descending, so that a page is measured wide before a phone's width adds break points to its names. */
    private static final List<Integer> WIDTHS = List.of(1440, 1280, 768, 360);

    private static final String TREE_CELLS = ".tree :is(b, .type, .value, .place, .note)";

    private static final Browser browser = Browser.shared();

    @AfterEach
    void restoreWindow() {
        browser.resize();
    }

    private static void resize(int width) {
        browser.resize(width, 900);
        // Media query listeners run before the next frame.
        browser.script("return new Promise((done) => requestAnimationFrame(done))");
    }

    @Test
    void theTreeShowsOffsetsAndDescriptions() {
        browser.open(TestSite.folder(), "AddOffsetsToTxn-v4.html");
        for (int width : WIDTHS) {
            resize(width);

            // The int64 follows 4 bytes of size, 11 of header and an empty compact string. The text is from Kafka's
            // schema.
            assertEquals(
                    List.of("[0x0010, 8B]", "Current producer id in use by the transactional id."),
                    browser.visibleTexts("#smallest-request [data-bytes='16-24'] :is(.place, .note)"),
                    "at " + width);
        }
    }

    @Test
    void guidesSpanRowsOfSeveralLines() {
        browser.open(TestSite.folder(), "AddOffsetsToTxn-v4.html");
        resize(1280);

        assertEquals(List.of(), browser.script("""
                const height = (element) => element.getBoundingClientRect().height;
                return [...document.querySelectorAll("[role=treeitem]:not([aria-level='1'])")]
                  .filter((row) => Math.abs(height(row) - height(row.querySelector(".name i"))) > 0.5)
                  .map((row) => row.textContent);
                """));
    }

    /** Produce has one of the deepest trees, and DescribeShareGroupOffsets the longest type name. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "AddOffsetsToTxn.html",
                "Produce.html",
                "DescribeShareGroupOffsets.html",
                "ConsumerGroupTargetAssignmentMetadataKey.html",
                "Fetch-versions.html",
                "index.html",
                "search.html?q=assignment",
                "releases.html",
                "errors.html",
                "enumerations.html"
            })
    void noTextIsBrokenClippedOrCrowded(String page) {
        browser.open(TestSite.folder(), page);
        browser.script("document.querySelectorAll('details').forEach(each => each.open = true)");
        for (int width : WIDTHS) {
            resize(width);

            assertEquals(List.of(), Geometry.brokenWords(browser), "broken at " + width);
            assertEquals(List.of(), Geometry.clipped(browser, TREE_CELLS), "clipped at " + width);
            assertEquals(List.of(), Geometry.crowded(browser, TREE_CELLS, 4), "crowded at " + width);
            assertEquals(0, Geometry.horizontalOverflow(browser), "overflow at " + width);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"Fetch-v13.html", "Fetch-versions.html"})
    void releaseLabelsAreApart(String page) {
        browser.open(TestSite.folder(), page);
        for (int width : List.of(1440, 1280, 768)) {
            resize(width);

            // Kafka 4.4 supports Fetch v4 to v18.
            assertEquals(15, browser.visibleTexts(".since").size());
            // The space inside a label is about 4 pixels wide.
            assertEquals(List.of(), Geometry.crowded(browser, ".since", 16), "at " + width);
        }
    }

    @Test
    void copiedRowsKeepTheirFiveColumns() {
        browser.open(TestSite.folder(), "AddOffsetsToTxn-v4.html");
        resize(360);

        String copied = (String) browser.script("""
                const tree = document.querySelector("#smallest-response .tree");
                getSelection().selectAllChildren(tree);
                const clipboardData = new DataTransfer();
                tree.dispatchEvent(new ClipboardEvent("copy", { clipboardData, bubbles: true }));
                return clipboardData.getData("text/plain");
                """);

        assertEquals(
                List.of(
                        "+-- ErrorCode",
                        "int16",
                        "= 0",
                        "[0x000d, 2B]",
                        "The response error code, or 0 if there was no error."),
                copied.lines()
                        .filter(line -> line.contains("ErrorCode"))
                        .flatMap(line -> List.of(line.strip().split(" {2,}")).stream())
                        .toList());
    }
}
