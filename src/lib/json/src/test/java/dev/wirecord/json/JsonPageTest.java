package dev.wirecord.json;

import static dev.wirecord.support.Page.withoutWhitespace;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.annotation.KafkaCode;
import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.MessageType;
import dev.wirecord.support.JavaSource;
import dev.wirecord.support.Page;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Runs the examples of json.md and compares their code and output with the page. */
class JsonPageTest {

    private static final Page PAGE = Page.read("json.md");

    enum Status {
        @KafkaCode(0)
        NEW,
        @KafkaCode(1)
        PAID
    }

    @KafkaMessage(type = MessageType.DATA, versions = "0")
    record Order(long id, Status status) {}

    @Test
    void examplesPrintWhatThePageShows() {
        StringWriter printed = new StringWriter();
        runExamples(new PrintWriter(printed));
        assertEquals(
                PAGE.blocks("text").stream().flatMap(String::lines).toList(),
                printed.toString().lines().toList());
    }

    @Test
    void everyExampleIsInThisFile() {
        String source = withoutWhitespace(JavaSource.ofTest(JsonPageTest.class).text());
        List<String> examples = PAGE.blocks("java");
        assertFalse(examples.isEmpty());
        examples.forEach(code -> assertTrue(source.contains(withoutWhitespace(code)), code));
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
}
