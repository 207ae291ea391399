package dev.wirecord.explorer.browser;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.explain.Explainer;
import dev.wirecord.explain.MessageTree;
import dev.wirecord.explorer.command.Market;
import dev.wirecord.explorer.schemas.WrittenSchemas;
import dev.wirecord.explorer.send.AnswerText;
import dev.wirecord.explorer.site.MessageViews;
import dev.wirecord.explorer.site.Templates;
import dev.wirecord.explorer.site.paging.Pager;
import dev.wirecord.explorer.site.paging.Scope;
import dev.wirecord.frame.FrameBytes;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Map;
import java.util.UUID;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Compares the script with the JVM for a message with all Java types. */
@ExtendWith(InstalledBrowser.class)
@Tag("slow")
class JavaValuesTest {

    private final Browser browser = Browser.shared();
    private final byte[] stored = Market.stored("QUOTE");
    private final String frame = HexFormat.of()
            .formatHex(FrameBytes.of(
                    Market.REGISTRY.codec("QuoteRequest").schema(),
                    0,
                    0,
                    "me",
                    Arrays.copyOfRange(stored, Short.BYTES, stored.length)));

    @BeforeEach
    void open() {
        browser.open(TestSite.folder(), "explain.html");
        browser.script("wirecord.schemas = arguments[0]", WrittenSchemas.of(Market.REGISTRY));
    }

    private static MessageTree tree(String hex) {
        return new Explainer(Market.REGISTRY)
                .request(ByteBuffer.wrap(HexFormat.of().parseHex(hex)));
    }

    private void assertShows(String hex, String text, String value) {
        Scope overview = new Scope(null, Pager.OVERVIEW, "", 0);
        String expected = Templates.render(
                "message",
                Map.of("message", MessageViews.of(Market.REGISTRY, "message", "Explanation", tree(hex), overview)));
        String html = (String) browser.script(
                "const found = wirecord.explainText(arguments[0], {}); return found.error || found.html", text);

        assertTrue(expected.contains(value), expected);
        assertEquals(
                expected.strip(),
                html.substring(Math.max(0, html.indexOf("<section"))).strip());
    }

    @Test
    void valuesAreShownAsOnTheJvm() {
        assertShows(frame, frame, "= 2026-03-01T13:00:00.250+01:00[Europe/Paris]<");
    }

    @Test
    void aPastedRecordValueIsDetected() {
        browser.script(
                "document.getElementById('input').value = arguments[0]",
                HexFormat.of().formatHex(Market.stored("EVERYTHING")));
        browser.element("#ask button").click();
        browser.await(() -> !browser.elements("#explained .tree").isEmpty());

        assertEquals("Read as a version-prefixed Everything v0, from hex.", browser.text("#explained [role=status]"));
        assertEquals("version", browser.text("#explained [data-bytes='0-2'] b"));
        assertEquals("= " + new UUID(0, 1), browser.text("#explained .uuid"));
    }

    @Test
    void anUnknownZoneHasNoValue() {
        String unknown = frame.replace("5061726973", "506172697a");

        assertShows(unknown, unknown, "ZonedDateTime</span> <span class=\"value\"></span>");
    }

    @Test
    void theOutputOfTheProxyIsReadBack() {
        String fields = AnswerText.of(Market.REGISTRY, tree(frame).body().orElseThrow(), UnaryOperator.identity());

        assertShows(frame, "12:00:00.000 \"me\" Quote v0 1B -> 1B\n  request:\n" + fields.indent(4), "= 19.99<");
    }
}
