package dev.wirecord.connect;

import static dev.wirecord.connect.Messages.bytes;
import static dev.wirecord.connect.Messages.converter;
import static dev.wirecord.connect.Messages.schemaText;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.connect.Messages.Order;
import dev.wirecord.connect.Messages.OrderKey;
import dev.wirecord.support.Page;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.logging.Logger;
import java.util.stream.Collectors;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.connect.errors.DataException;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConfigTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            decimal.scal     | Unknown config decimal.scal is ignored; did you mean decimal.scale?
            keep.unknown.tag | Unknown config keep.unknown.tag is ignored; did you mean keep.unknown.tags?
            colour           | Unknown config colour is ignored
            decimal.scale    |
            plugin.version   |
            """)
    void onlyAnUnknownConfigGetsAWarning(String name, @Nullable String expected) {
        List<String> warnings = new ArrayList<>();
        Logger log = Logger.getLogger(WirecordConverter.class.getName());
        log.setFilter(record -> !warnings.add(record.getMessage()));
        try {
            new WirecordConverter().configure(Map.of("schema.text", schemaText(Order.class), name, "2"), false);
        } finally {
            log.setFilter(null);
        }

        assertEquals(expected == null ? List.of() : List.of(expected), warnings);
    }

    @Test
    void theManualListsEveryConfig() {
        assertEquals(
                new WirecordConverter().config().names(),
                Page.read("reference/connect.md").section("Configs").rows().stream()
                        .map(row -> Page.code(row.get(0)).get(0))
                        .collect(Collectors.toSet()));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            version           | 2+     | Invalid config version: Order
            version           | 0-5    | Invalid config version: Order
            version           | none   | Invalid config version: Order
            version           | latest | "latest" is not a version range
            decimal.scale     | -1     | must be at least 0
            time.precision    | micros | must be one of: nanos, millis
            bytes.encoding    | binary | must be one of: base64, base64url, hex, utf8
            map.format        | json   | must be one of: map, entries
            json.topics       | (      | must be a regular expression
            topic.a.json.topics | a    | Unknown config topic.a.json.topics
            schema.file       | a.json | Exactly one of schema.file and schema.text must be set
            schema.text       | {      | Invalid config schema.text: line 1, column 2
            topic.a.version   | 7      | Invalid config topic.a.version
            topic.a.schema    | a.json | Unknown config topic.a.schema
            topic.a.schema.file | missing.json | Invalid config topic.a.schema.file: missing.json: no such file
            """)
    void rejectsAnInvalidConfig(String name, String value, String expected) {
        String message = String.valueOf(assertThrows(ConfigException.class, () -> converter(Order.class, name, value))
                .getMessage());

        assertTrue(message.contains(expected), message);
    }

    @Test
    void requiresASchema() {
        assertThrows(ConfigException.class, () -> new WirecordConverter().configure(Map.of(), /* isKey= */ false));
    }

    @Test
    void needsNoDefaultSchemaBesideThoseOfTopics(@TempDir Path directory) throws IOException {
        Path file = Files.writeString(directory.resolve("OrderKey.json"), schemaText(OrderKey.class));
        WirecordConverter converter = new WirecordConverter();
        converter.configure(Map.of("topic.a.version.schema.file", file.toString()), /* isKey= */ true);
        byte[] key = bytes(new OrderKey(7));

        assertArrayEquals(key, converter.fromConnectData("a.version", null, Map.of("id", 7)));
        assertEquals(
                "Failed to deserialize the key from topic b: no schema is configured for this topic; set topic.b.schema.file",
                assertThrows(DataException.class, () -> converter.toConnectData("b", key))
                        .getMessage());
    }
}
