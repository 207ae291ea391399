package dev.wirecord.api;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.codec.CodecRegistry;
import java.io.IOException;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks small and large maps, and the locked defaults of JDK text types. {@code released/README.md} describes the files. */
class ReleasedMapsTest extends ReleasedValuesContract {

    private static final Path ROOT = Compilation.RELEASED.resolve("maps");
    private static final StoredValue DEFAULTS = plan("defaults");

    ReleasedMapsTest() {
        super(
                ROOT,
                "org.example.plans",
                List.of(
                        plan("small"),
                        plan("entries32"),
                        plan("entries33"),
                        plan("entries200"),
                        DEFAULTS,
                        new StoredValue(ROOT, "quote", "QuoteRequest", 0),
                        new StoredValue(ROOT, "quote", "QuoteRequest", 1),
                        new StoredValue(ROOT, "quoted", "QuoteResponse", 0)));
    }

    private static StoredValue plan(String name) {
        return new StoredValue(ROOT, name, "Plan", 1);
    }

    @Override
    String upgrade(String source) {
        return source;
    }

    @Override
    boolean hasUnknownTags(StoredValue stored) {
        return false;
    }

    @Test
    void updateModeLeavesTheLockUnchanged() throws IOException {
        assertEquals(Files.readString(lock()), Files.readString(updatedLock()));
    }

    @Test
    void aValueWithoutTheCurrencyAndThePeriodReadsTheirDefaults() throws Exception {
        try (URLClassLoader loader = Compilation.loader(rebuiltClasses)) {
            assertEquals(
                    example(loader, DEFAULTS),
                    CodecRegistry.load(loader)
                            .codec("Plan")
                            .decodeWithVersion(plan("older").bytes()));
        }
    }

    @ParameterizedTest
    @CsvSource({
        "Plan.java, EUR, USD, [LockDefaultChanged]",
        "Plan.java, P2W, P3W, [LockDefaultChanged]",
        "QuoteRequest.java, XXX, USD, [LockFieldChanged]",
        "QuoteRequest.java, P1Y, P2Y, [LockFieldChanged]"
    })
    void lockRejectsAnotherDefault(String file, String from, String to, String error, @TempDir Path project)
            throws IOException {
        String errors = errorsAfterEdit(project, file, from, to);

        assertTrue(errors.contains(error), errors);
    }
}
