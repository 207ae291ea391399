package dev.wirecord.samples.greeting;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.samples.orders.OrderSample;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** What README and manual show is what is compiled and run here and in the newcomer project of the catalog. */
class ReadmeTest {

    private static final String SOURCE = "src/main/java/dev/wirecord/samples/greeting/Greeting.java";

    private static final String CHANGE = "src/test/java/dev/wirecord/samples/inventory/ChangedLinesTest.java";

    private static final Path NEWCOMER = Path.of(System.getProperty("wirecord.root"), "src/it/projects/catalog");

    /** Worked out from the protocol guide: compact string "Ada", int32 3, no tagged fields. */
    private static final String OUTPUT = "044164610000000300\nGreetRequest[name=Ada, times=3]\n";

    private static final Path README = Path.of(System.getProperty("wirecord.root"), "README.md");
    private static final Path MESSAGES = Path.of(System.getProperty("wirecord.root"), "src/site/messages.md");
    private static final Path CATALOG = Path.of(System.getProperty("wirecord.root"), "src/site/kafka.md");
    private static final Path ORDERS = Path.of("src/main/java/dev/wirecord/samples/orders");

    @Test
    void readmeShowsTheOrderSample() throws IOException {
        assertEquals(
                withoutSpaces(
                        region(ORDERS.resolve("PlaceOrderRequest.java")) + region(ORDERS.resolve("OrderSample.java"))),
                withoutSpaces(String.join("", blocks("java", README))));
    }

    @Test
    void readmeShowsTheOutputOfItsFirstCommand() throws IOException {
        String expected = "02" + "04746561" + "00000002" + "00" // one entry: "tea", 2, no tagged fields
                + "01" // EXPRESS
                + "0567696674" // "gift"
                + "01" + "0008" + "0000000000007530" // one tagged field: tag 0, 8 bytes, 30,000 ms
                + "\nPlaceOrderRequest[items={tea=2}, shipping=EXPRESS, note=Optional[gift], timeout=PT30S]\n";

        assertEquals(expected, outputOf(OrderSample::main));
        assertEquals(List.of(expected), blocks("text", README));
        assertTrue(Files.readString(Path.of("pom.xml")).contains("<exec.mainClass>" + OrderSample.class.getName()));
    }

    private static String withoutSpaces(String code) {
        return code.replaceAll("\\s", "");
    }

    @Test
    void codeIsThatOfTheSampleAndOfATest() throws IOException {
        String change = region(Path.of(CHANGE)).replaceAll("(?m)^ {8}", "");
        assertEquals(List.of(region(Path.of(SOURCE)), change), blocks("java", MESSAGES));
    }

    @Test
    void codeIsThatOfTheNewcomerProject() throws IOException {
        String program = region(NEWCOMER.resolve("src/main/java/org/example/Heartbeat.java"));
        assertEquals(
                program.replaceAll("(?m)^ {8}", ""), blocks("java", CATALOG).get(0));
    }

    private static String region(Path source) throws IOException {
        String text = Files.readString(source);
        int begin = text.indexOf('\n', text.indexOf("// tag::")) + 1;
        return text.substring(begin, text.lastIndexOf('\n', text.indexOf("// end::")) + 1);
    }

    @Test
    void outputIsThatOfTheSample() throws IOException {
        assertEquals(OUTPUT, outputOf(Greeting::main));
        assertEquals(List.of(OUTPUT), blocks("text", MESSAGES));
    }

    @Test
    void outputIsThatOfTheNewcomerProject() throws IOException {
        assertEquals(List.of(Files.readString(NEWCOMER.resolve("expected.txt"))), blocks("text", CATALOG));
    }

    @Test
    void versionsAreThoseOfTheBuild() throws IOException {
        String build = versions(Files.readString(Path.of("pom.xml"))).get(0);
        assertEquals(List.of(build), versions(Files.readString(CATALOG)));
        assertTrue(Files.readString(README).contains("The version is " + build + "."));
        assertEquals(List.of(build, build, build), versions(Files.readString(MESSAGES)));
    }

    private static List<String> versions(String xml) {
        return all("<artifactId>wirecord-\\w+</artifactId>\\s*<version>([^<]+)</version>", xml);
    }

    private static List<String> blocks(String language, Path page) throws IOException {
        return all("(?s)```" + language + "\n(.*?)```", Files.readString(page));
    }

    private static List<String> all(String pattern, String text) {
        return Pattern.compile(pattern)
                .matcher(text)
                .results()
                .map((MatchResult match) -> match.group(1))
                .toList();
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
