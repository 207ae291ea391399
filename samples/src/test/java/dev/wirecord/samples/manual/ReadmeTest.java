package dev.wirecord.samples.manual;

import static dev.wirecord.support.Page.withoutWhitespace;
import static java.util.stream.Collectors.joining;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertLinesMatch;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.samples.orders.OrderSample;
import dev.wirecord.samples.orders.PlaceOrderRequest;
import dev.wirecord.samples.txn.TxnSample;
import dev.wirecord.support.JavaSource;
import dev.wirecord.support.Page;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** Compares the README and the manual with the samples that are compiled and run here. */
class ReadmeTest {

    private static final String CHANGE = "src/test/java/dev/wirecord/samples/inventory/ChangedLinesTest.java";

    private static final Page README = Page.readme();
    private static final Page GENERATED_CODE = Page.read("reference/generated-code.md");
    private static final Path ORDERS = Path.of("src/main/java/dev/wirecord/samples/orders");

    @Test
    void readmeShowsTheOrderSample() {
        List<String> shown = README.blocks("java");

        assertEquals(
                withoutWhitespace(withImports(ORDERS.resolve("PlaceOrderRequest.java"))),
                withoutWhitespace(shown.get(0)));
        assertEquals(
                withoutWhitespace(withImports(ORDERS.resolve("OrderSample.java"))),
                withoutWhitespace(shown.get(1).replaceFirst("(?s)void main\\(\\) \\{(.*)}", "$1")));
    }

    @Test
    void chapterOneShowsTheOrderSampleAndItsBytes() {
        Page section = Page.read("guide/01-first-message.md").section("Versions and tagged fields");
        assertEquals(
                withoutWhitespace(region(ORDERS.resolve("PlaceOrderRequest.java"))),
                withoutWhitespace(section.blocks("java").getFirst()));

        List<String> rows = Page.matches("(?m)^\\| (\\d .*)` \\|$", section.text());
        assertEquals(3, rows.size());
        for (String row : rows) {
            String[] cells = row.replaceAll("[ `]", "").split("\\|", -1);
            var order = new PlaceOrderRequest("tea", 2, cells[1], Integer.parseInt(cells[2]));
            byte[] bytes = CodecRegistry.codecOf(PlaceOrderRequest.class)
                    .at(Integer.parseInt(cells[0]))
                    .encode(order);
            assertEquals(cells[3], HexFormat.of().formatHex(bytes));
        }
    }

    private static String withImports(Path source) {
        return JavaSource.read(source).imports().stream()
                        .map(name -> "import " + name + ";")
                        .collect(joining())
                + region(source);
    }

    @Test
    void readmeShowsTheOutputOfItsFirstCommand() throws IOException {
        String expected = "04746561" + "00000002" // "tea", 2
                + "0567696674" // "gift"
                + "01" + "0004" + "00007530" // one tagged field: tag 0, 4 bytes, 30000
                + "\nPlaceOrderRequest[item=tea, quantity=2, note=gift, timeoutMs=30000]\n";

        assertEquals(expected, outputOf(OrderSample::main));
        assertEquals(List.of(expected), outputs(README));
        assertTrue(Files.readString(Path.of("pom.xml")).contains("<exec.mainClass>" + OrderSample.class.getName()));
    }

    @Test
    void theOtherSamplePrintsBothFramesOfAddOffsetsToTxn() {
        String request = "00000018" + "0019" + "0004" + "00000000" + "0000" + "00" // size and header v2
                + "01" + "0000000000000000" + "0000" + "01" + "00";
        String response = "0000000c" + "00000000" + "00" // size and header v1
                + "00000000" + "0000" + "00";

        assertLinesMatch(
                List.of(
                        "AddOffsetsToTxnRequest v4, 28 bytes: " + request,
                        ">> tree >>",
                        ".*ProducerId +int64 .*0x0010, 8B.*",
                        ">> tree >>",
                        "AddOffsetsToTxnResponse v4, 16 bytes: " + response,
                        ">> tree >>",
                        ".*ErrorCode +int16 .*0x000d, 2B.*",
                        ">> tree >>"),
                outputOf(TxnSample::main).lines().toList());
        assertTrue(README.text().contains("-Dexec.mainClass=" + TxnSample.class.getName()));
    }

    @Test
    void nestedChangeIsFromATest() {
        String change = region(Path.of(CHANGE));
        assertEquals(List.of(change), GENERATED_CODE.blocks("java"));
    }

    private static String region(Path source) {
        return JavaSource.read(source).examples().get(0);
    }

    /** Returns the text blocks as a program prints them, with a final newline. */
    private static List<String> outputs(Page page) {
        return page.blocks("text").stream().map(block -> block + "\n").toList();
    }

    @Test
    void versionsAreThoseOfTheBuild() throws IOException {
        String build = versions(Files.readString(Path.of("pom.xml"))).get(0);
        assertTrue(README.text().contains("The version is " + build + "."));
        assertEquals(
                List.of(build),
                Page.matches("<wirecord.version>([^<]+)<", Page.read("index.md").text()));
    }

    private static List<String> versions(String xml) {
        return Page.matches("<artifactId>wirecord-\\w+</artifactId>\\s*<version>([^<]+)</version>", xml);
    }

    private static String outputOf(Consumer<String[]> main) {
        PrintStream before = System.out;
        ByteArrayOutputStream printed = new ByteArrayOutputStream();
        System.setOut(new PrintStream(printed, true, StandardCharsets.UTF_8));
        try {
            main.accept(new String[0]);
        } finally {
            System.setOut(before);
        }
        return printed.toString(StandardCharsets.UTF_8).replace(System.lineSeparator(), "\n");
    }
}
