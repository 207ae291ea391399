package dev.wirecord.explorer.command;

import static dev.wirecord.explorer.command.Shop.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;

import dev.wirecord.codec.MessageCodec;
import dev.wirecord.explain.SmallestMessage;
import dev.wirecord.explorer.site.Site;
import dev.wirecord.frame.Frames;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Decodes templates, smallest messages and the examples of pages with the generated codecs. */
class ValidSamplesTest {

    private static final Site SITE = new Site(Market.REGISTRY, false);

    private static String template(String message, int version) {
        return Run.of("encode", "-cp", Market.CLASSES, message, "-v", "" + version, "--template")
                .expect(0)
                .out();
    }

    /** Returns the bytes in the grid of a page's section. */
    private static ByteBuffer example(String page, String id) {
        String html = SITE.page(page).orElseThrow();
        int start = html.indexOf("id=\"" + id + "\"");
        String hex = Pattern.compile("role=\"gridcell\"[^>]*>(\\w\\w)<")
                .matcher(html.substring(start, html.indexOf("</section>", start)))
                .results()
                .map(cell -> cell.group(1))
                .collect(Collectors.joining());
        return ByteBuffer.wrap(HexFormat.of().parseHex(hex));
    }

    @ParameterizedTest
    @CsvSource({"Sale, 0", "Sale, 1", "Everything, 0", "Everything, 1", "QuoteRequest, 0", "QuoteResponse, 0"})
    void codecsAcceptTemplates(String message, int version) {
        String hex = Run.of("encode", "-cp", Market.CLASSES, message, "-v", "" + version, template(message, version))
                .expect(0)
                .out();

        assertNotNull(
                Market.REGISTRY.codec(message).at(version).decode(HexFormat.of().parseHex(hex.strip())));
    }

    @Test
    void templatesHaveReadableFormsAndOneCase() {
        assertEquals(
                "{'total':0,'at':'1970-01-01T00:00:00Z','items':{'key':0},"
                        + "'payment':{'card':{'token':'token','status':'NEW','limit':0}},'table':0}",
                template("Sale", 1).replaceAll("\\s", "").replace('"', '\''));
        assertEquals(
                template("QuoteRequest", 1),
                Run.of("send", "-cp", Market.CLASSES, "localhost:9092", "Quote", "--template")
                        .expect(0)
                        .out());
    }

    @Test
    void fieldNotesDescribeTheReadableForms() {
        String notes = Run.of("encode", "-cp", Market.CLASSES, "Sale", "--template")
                .expect(0)
                .err()
                .replaceAll(" +", " ");

        assertContains(
                notes,
                "total decimal the price\nat Instant\nitems map\nitems.<key> string\nitems.<value> int32\n",
                "payment.cash object or null",
                "table int32 or null\n");
    }

    @ParameterizedTest
    @CsvSource({"Everything, 0", "Everything, 1", "QuoteRequest, 0", "QuoteResponse, 0"})
    void codecsAcceptTheSmallestMessage(String message, int version) {
        MessageCodec<?> codec = Market.REGISTRY.codec(message);

        assertNotNull(codec.at(version).decode(SmallestMessage.body(codec.schema(), version)));
    }

    @ParameterizedTest
    @CsvSource({"Sale, 0, total", "Sale, 1, total", "Everything, 0, price", "Everything, 1, price"})
    void codecsAcceptTheExamplesOfPages(String message, int version, String decimal) {
        ByteBuffer body = example(message + "-v" + version + ".html", "message");

        assertEquals(version, body.getShort());
        assertContains(
                Market.REGISTRY.codec(message).at(version).decode(body).toString(),
                decimal + "=19.99",
                "at=2026-01-01T09:30:00Z");
    }

    @Test
    void codecsAcceptTheExamplesOfAnApi() {
        Frames frames = new Frames(Market.REGISTRY);

        assertContains(
                frames.decodeRequest(example("Quote-v0.html", "request")).body().toString(),
                "zoned=2026-01-01T10:30+01:00[Europe/Paris]",
                "timeout=PT30S");
        assertContains(
                frames.decodeResponse(example("Quote-v0.html", "response"), 9000, 0)
                        .body()
                        .toString(),
                "price=19.99");
    }

    @Test
    void pagesDimTheWireParts() {
        String page = SITE.page("Sale.html").orElseThrow();

        List<String> bold = Pattern.compile("role=\"treeitem\"[^>]* class=\"([^\"]*)\".*?<b>(.*?)</b>")
                .matcher(page.substring(0, page.indexOf("id=\"smallest-message\"")))
                .results()
                .filter(row -> !row.group(1).contains("wire"))
                .map(row -> row.group(2))
                .toList();

        assertEquals(
                List.of(
                        "Sale", "Sale", "Total", "At", "Items", "[0]", "Payment", "Card", "Token", "Status", "Limit",
                        "Table"),
                bold);
    }

    @Test
    void pagesShowValuesAndTheJavadocAsText() {
        String page = SITE.page("Sale.html").orElseThrow();

        assertContains(
                page,
                "<p class=\"lead javadoc\">A sale at the till, if total &lt; 1000. Never a &lt;script&gt;.</p>",
                "<span class=\"value\">= 19.99</span>");
        assertContains(SITE.page("Everything.html").orElseThrow(), ">Keyed by id(), with 12, 12 or 12 stops.</p>");
        assertFalse(SITE.page("Heartbeat.html").orElseThrow().contains("javadoc"));
    }
}
