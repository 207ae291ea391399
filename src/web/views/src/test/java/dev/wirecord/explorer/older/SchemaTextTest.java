package dev.wirecord.explorer.older;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.wirecord.codec.CodecEntry;
import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.explain.SchemaPrinter;
import dev.wirecord.json.internal.FileText;
import dev.wirecord.json.internal.SchemaText;
import dev.wirecord.kafka.KafkaCodecs;
import dev.wirecord.schema.MessageSchema;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import org.apache.kafka.common.message.ApiMessageType;
import org.junit.jupiter.api.Test;

class SchemaTextTest {

    @Test
    void readsBackEveryPrintedCatalogSchema() {
        CodecRegistry registry = CodecRegistry.load();
        for (CodecEntry entry : new KafkaCodecs().entries()) {
            // A retired message has no codec.
            if (!entry.versions().isNone()) {
                MessageSchema schema = registry.codec(entry.name()).schema();

                assertEquals(schema, SchemaText.parse(SchemaPrinter.print(schema)), entry.name());
            }
        }
    }

    /** What the processor makes of the same files is compared with kafka-clients' bytes. */
    @Test
    void readsSchemasAsTheProcessorDoes() throws IOException {
        CodecRegistry registry = CodecRegistry.load();
        List<CodecEntry> entries = registry.apis().stream()
                .flatMap(api ->
                        List.of(api.request().orElseThrow(), api.response().orElseThrow()).stream())
                .filter(entry -> !entry.versions().isNone())
                .toList();
        for (CodecEntry entry : entries) {
            String file = "/common/message/" + entry.name() + ".json";
            try (InputStream in = ApiMessageType.class.getResourceAsStream(file)) {
                MessageSchema read = SchemaText.parseAsCatalog(FileText.decode(in.readAllBytes()));
                MessageSchema expected = registry.codec(entry.name()).schema();

                // The processor needs words for Javadoc where a schema says nothing of a field.
                assertEquals(
                        expected.body().toString().replace("about=the field Partitions]", "about=]"),
                        read.body().toString(),
                        entry.name());
                assertEquals(
                        List.of(expected.type(), expected.apiKey(), expected.versions(), expected.flexible()),
                        List.of(read.type(), read.apiKey(), read.versions(), read.flexible()));
                assertEquals(expected.listeners(), read.listeners(), entry.name());
                assertEquals(expected.latestVersionUnstable(), read.latestVersionUnstable(), entry.name());
            }
        }
    }
}
