package dev.wirecord.explorer.command;

import static dev.wirecord.explorer.command.Shop.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.support.Page;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Writes the pages of custom requests and responses from their schema files. */
class CustomApiPagesTest {

    private static final String COUNT = "{'name': 'Count', 'type': 'int32', 'versions': '0+'}";

    @TempDir
    private Path schemas;

    @TempDir
    private Path pages;

    private Path schema(String name, int apiKey, String type, String versions, String... fields) throws IOException {
        String json =
                "{'apiKey': %s, 'type': '%s', 'name': '%s',\n'validVersions': '%s', 'flexibleVersions': '0+', 'fields': [%s]}"
                        .formatted(apiKey, type, name, versions, String.join(",", fields));
        return Files.writeString(schemas.resolve(name + ".json"), json.replace('\'', '"'));
    }

    private static String tagged(String name, String type, int tag, String more) {
        return "{'name': '%s', 'type': '%s', 'versions': '0+', 'taggedVersions': '0+', 'tag': %s%s}"
                .formatted(name, type, tag, more);
    }

    private void writeSite() {
        Run.of("site", "--custom-only", "--schemas", schemas.toString(), "-o", pages.toString())
                .expect(0);
    }

    private String page(String name) throws IOException {
        return Files.readString(pages.resolve(name + ".html"));
    }

    private String section(String page, String id) throws IOException {
        String html = page(page);
        int start = html.indexOf("id=\"" + id + "\"");
        return html.substring(start, html.indexOf("</section>", start));
    }

    /** The frames are the size, the flexible header, the count and an empty tag section. */
    @ParameterizedTest
    @CsvSource({
        "PlaceOrderRequest, request, 00000010 03ea000100000000000000 00000000 00",
        "PlaceOrderResponse, response, 0000000a 0000000000 00000000 00"
    })
    void aMessageWithoutItsCounterpartHasPages(String name, String type, String frame) throws IOException {
        schema(name, 1002, type, "0-1", COUNT);
        writeSite();

        List<String> cells =
                Page.matches("role=\"gridcell\"[^>]*>(\\w\\w)<", section("PlaceOrder", "smallest-" + type));
        assertEquals(frame.replace(" ", ""), String.join("", cells));
        assertContains(section("PlaceOrder-v0", type), "<b>correlation_id</b>", "<b>Count</b>");
        assertContains(page("PlaceOrder"), "<dt>API key</dt><dd>1002</dd>", "Sizes include the int32 size prefix.");
        assertContains(page("PlaceOrder-versions"), "From v0 to v1");
        assertContains(page("search"), "href=\"PlaceOrder.html#" + type + "-" + name + ".Count\"");
        assertFalse(page("index").contains("Retired"));
        assertContains(
                Run.of("find", name, "--schemas", schemas.toString()).expect(0).out(), "key 1002");
    }

    @ParameterizedTest
    @ValueSource(strings = {"Search", "Index", "Explain"})
    void anApiPageDoesNotOverwriteAFixedPage(String name) throws IOException {
        String fixed = name.toLowerCase(Locale.ROOT);
        Path file = Files.createFile(pages.resolve(fixed + ".html"));
        if (!Files.exists(pages.resolve(name + ".html"))) {
            // Gives both names one file, as on macOS and Windows.
            Files.createLink(pages.resolve(name + ".html"), file);
        }
        schema(name + "Request", 1001, "request", "0-1", COUNT);
        schema(name + "Response", 1001, "response", "0-1", COUNT);
        writeSite();

        assertContains(page(fixed), "</html>");
        assertNotEquals(page(name + "-v1"), page(fixed));
        assertContains(page("index"), "href=\"" + name + "-v1.html\"");
        assertContains(page(name + "-v1"), name + "Request v1");
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void aCaseSensitiveFileSystemKeepsThePageWithoutAVersion() throws IOException {
        schema("SearchRequest", 1001, "request", "0-1", COUNT);
        schema("SearchResponse", 1001, "response", "0-1", COUNT);
        Files.writeString(pages.resolve("Search.html"), "from an earlier run");
        writeSite();

        assertEquals(page("Search-v1"), page("Search"));
        assertNotEquals(page("Search"), page("search"));
    }

    @Test
    void apisOfTheSameNameKeepBothPages() throws IOException {
        schema("PayRequest", 1001, "request", "0", COUNT);
        schema("PayResponse", 1001, "response", "0", COUNT);
        schema("Pay", 1002, "request", "0", COUNT);
        schema("Receipt", 1002, "response", "0", COUNT);
        writeSite();

        assertContains(page("Pay"), "PayResponse v0");
        assertContains(page("Pay-1002"), "Receipt v0");
    }

    @Test
    void singleMessagesReplaceNoOtherPage() throws IOException {
        schema("SearchRequest", 1001, "request", "0", COUNT);
        schema("PayRequest", 1002, "request", "0", COUNT);
        schema("PayResponse", 1002, "response", "1", COUNT);
        writeSite();

        assertContains(page("search"), "<a href=\"Search-request.html\">Search</a>");
        assertContains(page("Search-request"), "SearchRequest v0");
        assertContains(page("Pay"), "PayRequest v0");
        assertContains(page("Pay-response"), "PayResponse v1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"request", "response"})
    void onlyTheExampleHasTheTaggedFields(String type) throws IOException {
        String lines = "{'name': 'Lines', 'type': '[]Line', 'versions': '0+', 'fields': [" + COUNT + ","
                + tagged("Discount", "int32", 0, "") + "]}";
        // The usual examples of all but the first tagged field are their defaults.
        schema(
                "Order",
                1002,
                type,
                "0",
                lines,
                tagged("Timeout", "int64", 0, ""),
                tagged("Reason", "string", 1, ""),
                tagged("Gift", "bool", 2, ", 'default': 'true'"),
                tagged("Priority", "int8", 3, ", 'default': '1'"),
                tagged("Shipping", "int8", 4, ", 'about': 'Enum codes: 0 = STANDARD, 7 = EXPRESS.'"));
        writeSite();

        for (String field : List.of("Discount", "Timeout", "Reason", "Gift", "Priority", "Shipping")) {
            assertTrue(section("Order", type).contains("<b>" + field + "</b>"), field);
            assertFalse(section("Order", "smallest-" + type).contains("<b>" + field + "</b>"), field);
        }
    }

    @Test
    void documentationKeepsItsParagraphsAndLists() throws IOException {
        Path file = schema("PayRequest", 1002, "request", "0", COUNT);
        Files.writeString(file, Files.readString(file).replace("\n", """

                // Pays an order.
                //
                // It needs:
                // - a <script>
                // - a card
                //
                // Retry it.
                """));
        writeSite();

        assertEquals(
                List.of("Pays an order.", "It needs:", "<li>a &lt;script&gt;</li><li>a card</li>", "Retry it."),
                Page.matches("class=\"lead javadoc\">(.*)</(?:p|ul)>", page("Pay")));
    }
}
