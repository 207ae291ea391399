package dev.wirecord.explorer.browser;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.explain.SmallestMessage;
import dev.wirecord.explorer.input.BytesText;
import dev.wirecord.explorer.input.InputException;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.openqa.selenium.By;
import org.openqa.selenium.Keys;
import org.openqa.selenium.WebElement;

/** The page of one version, whose bytes, rows and lines show each other. */
@ExtendWith(InstalledBrowser.class)
@Tag("slow")
class MessageTest {

    private static final Browser browser = Browser.shared();

    /** Chooses one element at the places of the window where it can be, and lists those where its row is covered. */
    private static final String COVERED = """
            const panel = document.querySelector("#request .inspector");
            const element = document.querySelectorAll(arguments[0])[arguments[1]];
            return ["start", "center", "end"].filter((block) => {
              element.scrollIntoView({ block });
              element.click();
              const place = panel.getBoundingClientRect();
              const covered = [element, document.querySelector("#request .tree .on")]
                .map((each) => each.getBoundingClientRect())
                .some((each) => each.bottom > place.top && each.top < place.bottom
                  && each.right > place.left && each.left < place.right);
              element.click();
              return covered || place.height === 0;
            }).map((block) => element.textContent + " at the " + block);
            """;

    /** The message that is looked at; the lines of the schema show the parts of the example. */
    private String message = "#smallest-request";

    @BeforeEach
    void openPage() {
        browser.open(TestSite.folder(), "AddOffsetsToTxn-v4.html");
    }

    private WebElement cell(int offset) {
        return browser.elements(message + " [role=gridcell]").get(offset);
    }

    private WebElement row(String name) {
        return starting(message + " .name b", name).findElement(By.xpath("../.."));
    }

    private static WebElement line(String start) {
        return starting("#request .schema [role=listitem]", start);
    }

    private static WebElement starting(String selector, String start) {
        return (WebElement) browser.script(
                "return [...document.querySelectorAll(arguments[0])].find(e => e.textContent.startsWith(arguments[1]))",
                selector,
                start);
    }

    @SuppressWarnings("unchecked") // a script's list of integers is one of longs
    private List<Long> markedBytes() {
        return (List<Long>) browser.script(
                "return [...document.querySelectorAll(arguments[0] + ' [role=gridcell]')]"
                        + ".flatMap((cell, offset) => cell.classList.contains('on') ? [offset] : [])",
                message);
    }

    private List<String> markedRows() {
        return browser.visibleTexts(message + " .tree .on b");
    }

    private static List<String> markedLines() {
        return browser.visibleTexts("#request .schema .on").stream()
                .map(line -> line.replaceFirst("^\\{ (\"name\": \"\\w+\").*", "$1"))
                .toList();
    }

    private String detail() {
        return browser.element(message + " .inspector").getText();
    }

    @Test
    void aByteShowsItsRowItsLineAndItsReason() {
        // 0x0010 to 0x0017 are the producer id.
        browser.hover(cell(0x12));

        assertEquals(List.of(16L, 17L, 18L, 19L, 20L, 21L, 22L, 23L), markedBytes());
        assertEquals(List.of("ProducerId"), markedRows());
        assertEquals("\"name\": \"ProducerId\"", markedLines().get(0));
        assertEquals(2, markedLines().size());
        assertTrue(detail().contains("byte 00 = 0, 3 of 8"), detail());
        assertTrue(detail().contains("Eight bytes in every version"), detail());
    }

    /** What is copied is a dump that can be explained. */
    @ParameterizedTest
    @ValueSource(ints = {390, 800, 1400})
    void copiedBytesAreADump(int width) throws InputException {
        browser.resize(width, 900);
        try {
            String copied = (String) browser.script("getSelection().selectAllChildren(document.querySelector("
                    + "'#smallest-request .grid')); return getSelection().toString()");

            byte[] request = SmallestMessage.request(CodecRegistry.load(), 25, 4);
            assertArrayEquals(request, BytesText.read(copied).bytes(), copied);
            assertEquals(width < 500 ? 4 : 2, copied.strip().lines().count(), copied);
        } finally {
            browser.resize();
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {390, 800, 1100, 1400})
    void draggedBytesAreReadInFull(int width) {
        message = "#request";
        browser.resize(width, 900);
        try {
            List<String> bytes = browser.visibleTexts("#request [role=gridcell]");
            for (int[] range :
                    new int[][] {{0, bytes.size() - 1}, {0, 20}, {5, 10}, {5, 15}, {5, 31}, {13, 18}, {16, 40}}) {
                String copied = browser.dragAndCopy(cell(range[0]), cell(range[1]));

                assertEquals(
                        String.join("", bytes.subList(range[0], range[1] + 1)),
                        HexFormat.of().formatHex(BytesText.read(copied).bytes()),
                        copied);
            }
        } finally {
            browser.resize();
        }
    }

    @ParameterizedTest
    @CsvSource({"390, 844", "800, 900", "1280, 900"})
    void theReasonsNeverCoverTheRow(int width, int height) {
        browser.resize(width, height);
        try {
            browser.open(TestSite.folder(), "Fetch-v13.html");
            for (String part : List.of("#request [role=treeitem]", "#request [role=gridcell]")) {
                int count = browser.elements(part).size();
                assertTrue(count > 10, part);
                // One script for all elements would exceed the script timeout on a loaded machine.
                for (int i = 0; i < count; i += 10) {
                    assertEquals(List.of(), browser.script(COVERED, part, i), part);
                }
            }
        } finally {
            browser.resize();
        }
    }

    @Test
    void aLinkLeadsPastTheBytes() {
        browser.focus(browser.element("#request .skip"));
        assertTrue(browser.element("#request .skip").getRect().getX() >= 0);
        browser.press(Keys.ENTER, Keys.TAB);

        assertEquals(browser.element("#request [role=treeitem]"), browser.focused());
    }

    @Test
    void aRowAndALineShowTheBytes() {
        browser.hover(row("ProducerEpoch"));
        assertEquals(List.of(24L, 25L), markedBytes());

        message = "#request";
        browser.hover(line("{ \"name\": \"GroupId\""));
        // The length, one more than it is, and "billing".
        assertEquals("08 62 69 6c 6c 69 6e 67", String.join(" ", browser.visibleTexts("#request .grid .on")));
        assertEquals(List.of("GroupId"), markedRows());
        assertTrue(
                detail().contains("Compact, because version 4 is flexible (3+): an unsigned varint holds the length"),
                detail());

        browser.hover(browser.element("#request h2"));
        assertEquals(List.of(), markedBytes());
    }

    @Test
    void arrowKeysMoveThroughTheBytes() {
        browser.focus(cell(0));
        browser.press(Keys.ARROW_RIGHT, Keys.ARROW_RIGHT, Keys.ARROW_RIGHT, Keys.ARROW_RIGHT);
        assertEquals(List.of("request_api_key"), markedRows());

        browser.press(Keys.ARROW_DOWN);
        assertEquals(List.of("ProducerId"), markedRows());
        assertEquals(cell(20), browser.focused());

        browser.press(Keys.END);
        assertEquals(cell(27), browser.focused());
        assertTrue(detail().contains("This struct has no tagged fields in version 4"), detail());

        browser.press(Keys.ARROW_RIGHT);
        assertEquals(cell(27), browser.focused());
        browser.press(Keys.HOME);
        assertEquals(cell(0), browser.focused());
        assertEquals("0", cell(0).getDomAttribute("tabindex"));
        assertEquals("-1", cell(27).getDomAttribute("tabindex"));
        assertEquals("00, offset 0, size", cell(0).getDomAttribute("aria-label"));
    }

    @Test
    void arrowKeysMoveThroughTheTreeAndTheSchema() {
        browser.focus(row("Frame"));
        browser.press(Keys.ARROW_DOWN);
        assertEquals(List.of("size"), markedRows());
        assertEquals(List.of(0L, 1L, 2L, 3L), markedBytes());

        message = "#request";
        browser.focus(line("{ \"name\": \"TransactionalId\""));
        browser.press(Keys.ARROW_DOWN, Keys.ARROW_DOWN);
        assertEquals(List.of("ProducerId"), markedRows());
    }

    @Test
    void enterKeepsAndEscapeLetsGo() {
        browser.focus(cell(15));
        browser.press(Keys.ENTER);
        browser.hover(row("GroupId"));
        assertEquals(List.of("TransactionalId"), markedRows());
        assertTrue(detail().contains("Unpin (Escape)"), detail());

        browser.press(Keys.ESCAPE);
        assertFalse(detail().contains("Unpin (Escape)"), detail());
        browser.hover(row("Frame"));
        assertEquals(List.of("Frame"), markedRows());
    }

    @Test
    void aPhoneShowsTheReasonsOfOneMessageUntilTheyAreReleased() {
        browser.resize(390, 844);
        try {
            browser.element("#request [role=gridcell]").click();
            browser.script("document.getElementById('response').scrollIntoView()");
            browser.element("#response [role=gridcell]").click();
            assertEquals(1, browser.visibleTexts(".inspector").size());

            browser.element(".inspector .kept").click();
            assertEquals(List.of(), browser.visibleTexts(".inspector"));
        } finally {
            browser.resize();
        }
    }

    @Test
    void aClickKeepsAndAnotherLetsGo() {
        browser.hover(cell(26));
        cell(26).click();
        browser.hover(row("Frame"));
        assertEquals(List.of("GroupId"), markedRows());

        browser.hover(cell(26));
        cell(26).click();
        browser.hover(row("Frame"));
        assertEquals(List.of("Frame"), markedRows());
    }

    @Test
    void clicksAndArrowKeysMoveThePin() {
        browser.hover(cell(26));
        cell(26).click();
        browser.hover(cell(4));
        cell(4).click();
        browser.hover(row("Frame"));
        assertEquals(List.of("request_api_key"), markedRows());

        browser.press(Keys.ARROW_DOWN);
        browser.hover(row("GroupId"));
        assertEquals(List.of("ProducerId"), markedRows());

        row("GroupId").click();
        browser.hover(row("Frame"));
        assertEquals(List.of("GroupId"), markedRows());
    }

    @Test
    void everyTapShowsItsByteAndASecondTapOnItUnpins() {
        browser.resize(390, 844);
        try {
            browser.tap(cell(0));
            assertEquals(List.of("size"), markedRows());
            browser.tap(cell(4));
            assertEquals(List.of("request_api_key"), markedRows());
            browser.tap(cell(26));
            assertTrue(detail().contains("GroupId"), detail());

            browser.tap(cell(26));
            assertEquals(List.of(), browser.visibleTexts(".inspector"));
        } finally {
            browser.resize();
        }
    }

    @Test
    void thePickerShowsAnotherVersion() {
        assertEquals("v4", browser.element(".versions [aria-current=page]").getText());
        assertEquals(28, browser.elements(message + " [role=gridcell]").size());

        browser.element(".versions a[href='AddOffsetsToTxn-v2.html']").click();

        assertEquals("v2", browser.element(".versions [aria-current=page]").getText());
        // Two lengths of two bytes for two of one, and neither of the two tag sections: 28 + 2 - 2.
        assertEquals(28, browser.elements(message + " [role=gridcell]").size());
        assertEquals("02", cell(7).getText());
        assertTrue(browser.text("#smallest-request .tree").contains("(int16 len=0)"));
        browser.hover(row("TransactionalId"));
        assertTrue(detail().contains("The length is an int16."), detail());
    }

    @Test
    void taggedFieldsThatAreLeftOutAreNamed() {
        browser.open(TestSite.folder(), "Fetch-v17.html");
        List<WebElement> cells = browser.elements(message + " [role=gridcell]");
        browser.hover(cells.get(cells.size() - 1));

        assertTrue(
                detail().contains("Omitted because it has its default value: ClusterId, tag 0, string, default null."),
                detail());
        message = "#request";
        browser.hover(line("{ \"name\": \"ClusterId\""));
        assertTrue(detail().contains("a tagged field with its default value is omitted"), detail());
        browser.hover(line("{ \"name\": \"HighWatermark\""));
        assertTrue(detail().contains("This version does not have the field."), detail());
        assertTrue(line("{ \"name\": \"HighWatermark\"").getText().endsWith("not in v17"));
    }

    @Test
    void withoutScriptsEverythingIsThere() {
        browser.allowScripts(false);
        try {
            browser.open(TestSite.folder(), "AddOffsetsToTxn-v4.html");

            assertEquals(28, browser.elements(message + " [role=gridcell]").size());
            assertFalse(browser.element("#request .inspector").isDisplayed());
            browser.element("#smallest-request .reasons summary").click();
            assertTrue(browser.element("#smallest-request-part-10").isDisplayed());
            assertTrue(browser.element("#smallest-request-part-10").getText().contains("Compact, because"));
        } finally {
            browser.allowScripts(true);
        }
    }
}
