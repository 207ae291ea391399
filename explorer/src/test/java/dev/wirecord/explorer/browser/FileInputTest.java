package dev.wirecord.explorer.browser;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.record.Compression;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.openqa.selenium.Keys;

/** What "Explain bytes" does with dropped files and long uploads. */
@ExtendWith(InstalledBrowser.class)
@Tag("slow")
class FileInputTest {

    private static final String API_VERSIONS = "0000000e 0012 0000 00000007 0004 74657374";
    private static final String RESPONSE = "00000006 00000007 001b";

    private static final Browser browser = Browser.shared();

    private static void drop(String... contents) {
        browser.script("""
                const files = new DataTransfer();
                arguments[0].forEach((text, i) => files.items.add(new File([text], i + ".txt")));
                dispatchEvent(new DragEvent("drop", { dataTransfer: files }));
                """, List.of(contents));
    }

    private static void awaitTitle(String start) {
        browser.await(() -> browser.visibleTexts(".title").stream().anyMatch(title -> title.startsWith(start)));
    }

    @Test
    void aDroppedFileGetsOnlyTheChoicesThatAreVisible() {
        BothSites.STATIC.open("explain.html");
        browser.choose("#message", "HeartbeatResponse");
        browser.element("#version").sendKeys("0");
        drop(RESPONSE);
        awaitTitle("HeartbeatResponse v0");
        assertEquals(List.of(), browser.visibleTexts(".notice"));

        drop(API_VERSIONS);

        awaitTitle("ApiVersionsRequest v0");
        assertTrue(browser.text(".notice").startsWith("The choices for the previous input were cleared."));
    }

    @Test
    void severalDroppedFilesAreRejected() {
        BothSites.STATIC.open("explain.html");
        drop(API_VERSIONS, RESPONSE);

        assertEquals(
                List.of("Drop one file at a time. None of these was read: 0.txt, 1.txt."),
                browser.visibleTexts("#error"));
    }

    @Test
    void aLongUploadIsKeptUntilItIsReplaced(@TempDir Path folder) throws IOException {
        byte[] frame = ProduceFrames.of(Compression.NONE, 1, 600, _ -> "x".repeat(1000));
        BothSites.SERVED.open("explain.html");
        browser.element("#file")
                .sendKeys(Files.write(folder.resolve("long.bin"), frame).toString());
        browser.element("#ask button").click();
        awaitTitle("ProduceRequest v9");

        browser.element(".again summary").click();
        assertTrue(browser.element("#kept").isDisplayed());
        browser.choose("#message", "ProduceRequest");
        browser.script("document.querySelector('.title').remove()");
        browser.element("#ask button").click();
        awaitTitle("ProduceRequest v9, request header v2, " + frame.length + " bytes");

        browser.element(".again summary").click();
        browser.choose("#message", "Detect automatically");
        browser.element("#input").sendKeys(API_VERSIONS);
        browser.element("#ask button").click();
        awaitTitle("ApiVersionsRequest v0");
    }

    @ParameterizedTest
    @CsvSource({"2, #ask button", "99, #ask button", "'', .pager [value=\"2\"]"})
    void aNewFileStartsAtItsOverview(String typed, String button, @TempDir Path folder) throws IOException {
        byte[] first = ProduceFrames.of(Compression.NONE, 1, 1000, _ -> "first");
        byte[] second = ProduceFrames.of(Compression.NONE, 1, 1000, _ -> "second");
        BothSites.SERVED.open("explain.html");
        browser.element("#file")
                .sendKeys(Files.write(folder.resolve("first.bin"), first).toString());
        browser.element("#ask button").click();
        awaitTitle("ProduceRequest");
        browser.element(".all").click();
        browser.await(() -> !browser.elements("[name=goto]").isEmpty());

        browser.element("[name=goto]").sendKeys(typed + Keys.TAB);
        browser.element(".again summary").click();
        browser.element("#file")
                .sendKeys(Files.write(folder.resolve("second.bin"), second).toString());
        browser.element(button).click();

        awaitTitle("ProduceRequest v9, request header v2, " + second.length + " bytes");
        assertEquals(List.of("Show all"), browser.visibleTexts(".pager button"));
    }
}
