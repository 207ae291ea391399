package dev.wirecord.json;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.annotation.KafkaCode;
import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.MessageType;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Runs the examples of json.md and compares their code and output with the page. */
class JsonPageTest {

    enum Status {
        @KafkaCode(0)
        NEW,
        @KafkaCode(1)
        PAID
    }

    @KafkaMessage(type = MessageType.DATA, versions = "0")
    record Order(long id, Status status) {}

    @Test
    void examplesPrintWhatThePageShows() throws IOException {
        StringWriter printed = new StringWriter();
        runExamples(new PrintWriter(printed));
        assertEquals(
                blocks("text").stream().flatMap(String::lines).toList(),
                printed.toString().lines().toList());
    }

    @Test
    void everyExampleIsInThisFile() throws IOException {
        String source = Files.readString(Path.of("src/test/java/dev/wirecord/json/JsonPageTest.java"))
                .replaceAll("\\s", "");
        List<String> examples = blocks("java");
        assertFalse(examples.isEmpty());
        examples.forEach(code -> assertTrue(source.contains(code.replaceAll("\\s", "")), code));
    }

    private static void runExamples(PrintWriter out) {
        WirecordJson<Order> json = WirecordJson.of(Order.class);
        out.println(json.toJson(new Order(7, Status.PAID), 0));
        out.println(json.withEnumNames().toJson(new Order(7, Status.PAID), 0));
        out.println(json.fromJson("{\"id\": 8, \"status\": \"NEW\"}", 0));
        try {
            json.fromJson("{\"id\": 8, \"staus\": 0}", 0);
        } catch (WirecordJsonException e) {
            out.println(e.getMessage());
        }
    }

    private static List<String> blocks(String language) throws IOException {
        return Pattern.compile("(?s)```" + language + "\\R(.*?)```")
                .matcher(Files.readString(Path.of(System.getProperty("wirecord.root"), "src/site/json.md")))
                .results()
                .map(block -> block.group(1))
                .toList();
    }
}
