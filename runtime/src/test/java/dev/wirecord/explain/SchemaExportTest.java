package dev.wirecord.explain;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.schema.FieldSchema;
import dev.wirecord.schema.FieldSchemaBuilder;
import dev.wirecord.schema.MessageSchema;
import dev.wirecord.schema.MessageType;
import dev.wirecord.schema.ScalarType;
import dev.wirecord.schema.StructSchema;
import dev.wirecord.schema.Versions;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Pins what Kafka's generator accepts. */
class SchemaExportTest {

    @Test
    void onlyRequestsHaveAnUnstableVersion() {
        assertTrue(print(MessageType.REQUEST, "").contains("latestVersionUnstable"));
        assertFalse(print(MessageType.RESPONSE, "").contains("latestVersionUnstable"));
        assertFalse(print(MessageType.DATA, "").contains("latestVersionUnstable"));
    }

    @Test
    void commentsHaveNoControlCharacters() {
        assertTrue(print(MessageType.DATA, "a\0b\033c\rd").contains("// a b c\n  // d\n"));
    }

    @Test
    void floatDefaultsHaveNoLineBreaks() {
        assertTrue(print(
                        MessageType.DATA,
                        "",
                        FieldSchema.of("Rate", ScalarType.FLOAT64).defaultText("\n1.5\r"))
                .contains("\"default\": \"1.5\""));
    }

    private static String print(MessageType type, String about, FieldSchemaBuilder... fields) {
        int key = type == MessageType.DATA ? MessageSchema.NO_API_KEY : 1000;
        return SchemaPrinter.print(new MessageSchema(
                "Order",
                type,
                key,
                Versions.range(0, 1),
                Versions.ALL,
                List.of(),
                true,
                StructSchema.of("Order", fields),
                about));
    }
}
