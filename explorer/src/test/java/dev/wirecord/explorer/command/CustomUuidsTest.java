package dev.wirecord.explorer.command;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.wirecord.explain.Explainer;
import dev.wirecord.explain.MessageTree;
import dev.wirecord.explorer.send.AnswerText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.UUID;
import java.util.function.UnaryOperator;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class CustomUuidsTest {

    private static final String FIRST = new UUID(0, 1).toString();
    private static final String FIRST_BASE64 = new Uuid(0, 1).toString();
    private static final String MAP_KEY = new UUID(0, 2).toString();

    private final byte[] stored = Market.stored("EVERYTHING");

    private Run explain(String option) {
        String hex = HexFormat.of().formatHex(stored);
        return Run.of("explain", "--schemas", Market.SCHEMAS, "--prefixed", "--api", "Everything", option, hex)
                .expect(0);
    }

    @Test
    void treesHaveDashesAlsoInTheSummaryOfAMapEntry() {
        String tree = explain("--all").out();

        assertTrue(tree.contains("= " + FIRST) && tree.contains("= " + MAP_KEY + ": [...]"), tree);
        assertFalse(tree.contains(FIRST_BASE64), tree);
    }

    @Test
    void jsonKeepsBase64() {
        JsonNode id = explain("--json")
                .json()
                .at("/messages/0/tree/children/0/children")
                .valueStream()
                .filter(node -> node.path("path").asText().equals("id"))
                .findFirst()
                .orElseThrow();

        assertEquals(FIRST_BASE64, id.path("value").asText());
        assertEquals(FIRST_BASE64, id.path("text").asText());
        assertFalse(explain("--json").out().contains(MAP_KEY));
    }

    @Test
    void theLinesOfProxyAndSendHaveDashes() {
        MessageTree tree = new Explainer(Market.REGISTRY)
                .body(
                        Market.REGISTRY.codec("Everything").schema(),
                        stored[1],
                        Arrays.copyOfRange(stored, 2, stored.length));

        String text = AnswerText.of(Market.REGISTRY, tree.body().orElseThrow(), UnaryOperator.identity());

        assertTrue(text.contains("id: " + FIRST) && text.contains(MAP_KEY + ":"), text);
    }

    @Test
    void topicIdsAndKafkasUuidsKeepBase64(@TempDir Path schemas) throws IOException {
        Files.writeString(schemas.resolve("Lag.json"), """
                {"type": "data", "name": "Lag", "validVersions": "0", "flexibleVersions": "none",
                 "fields": [{"name": "TopicId", "type": "uuid", "versions": "0+"}]}
                """);

        String custom = Run.of("explain", "--schemas", schemas.toString(), "-ba", "Lag", "-v0", FIRST.replace("-", ""))
                .expect(0)
                .out();
        String kafka = Run.of("smallest", "BrokerRegistration").expect(0).out();

        assertTrue(custom.contains("= " + FIRST_BASE64), custom);
        assertTrue(kafka.contains("= " + Uuid.ZERO_UUID), kafka);
    }
}
