package dev.wirecord.explorer.schemas;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.wirecord.codec.CodecEntry;
import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.error.UnsupportedVersionException;
import dev.wirecord.explorer.older.OlderKafka;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Schemas that are written and read again. */
class WrittenSchemasTest {

    @Test
    void allSchemasAreTheSameAfterwards() {
        for (CodecRegistry registry : List.of(CodecRegistry.load(), OlderKafka.registry())) {
            CodecRegistry read = CodecRegistry.of(new ReadSchemas(WrittenSchemas.of(registry)));

            assertEquals(registry.entries(), read.entries());
            for (CodecEntry entry : registry.entries()) {
                if (!entry.versions().isNone()) {
                    assertEquals(
                            registry.codec(entry.name()).schema(),
                            read.codec(entry.name()).schema());
                }
            }
        }
    }

    @Test
    void retiredMessagesSaySinceWhen() {
        CodecRegistry read = CodecRegistry.of(new ReadSchemas(WrittenSchemas.of(CodecRegistry.load())));

        UnsupportedVersionException error =
                assertThrows(UnsupportedVersionException.class, () -> read.codec("LeaderAndIsrRequest"));
        assertEquals(
                "LeaderAndIsrRequest is retired and has no versions any more: This request was removed in Apache Kafka"
                        + " 4.0",
                error.getMessage());
    }
}
