package dev.wirecord.jmh.cost;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import dev.wirecord.support.Repository;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The compilations that are measured succeed, so that the measurement does not rot. */
class CompileCostTest {

    private static final Path SCHEMAS = Repository.path("catalog/target/schemas/clients/common/message");

    @Test
    void tenSchemasAreMeasured() {
        assertDoesNotThrow(() -> new CompileCost(SCHEMAS).seconds(10));
    }

    @Test
    @Tag("slow")
    void fiftySchemasCompile() {
        assertDoesNotThrow(() -> new CompileCost(SCHEMAS).compile(50));
    }
}
