package dev.wirecord.processor.lock;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import javax.tools.JavaFileObject;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Reads files that a6fa493 wrote on JDK 17, whose {@code Double.toString} has other digits for some values. */
class LockedDoublesTest extends CopyFixture {

    private static final String SOURCE = """
            public class Shop {
                @KafkaEvent(byName = true, dropsUnknownFields = true)
                public record Quota(@KafkaField(defaultValue = "1e18") float limit) {}

                @KafkaMessage(type = MessageType.DATA, versions = "0-1", flexible = "0+")
                public record Sample(
                        @KafkaField(absent = "-2e23") OptionalDouble mass,
                        @KafkaField(versions = "1+", defaultValue = "1.9999999999999998E23") String label,
                        List<Part> parts) {}

                public record Part(int id, @KafkaField(versions = "1+", defaultValue = "2e23") double atoms) {}
            }
            """;

    private static final String LOCK = """
            # The layout of every locked message version. Commit this file; editing it changes what stored bytes mean.
            format 5

            shop.Shop.Quota: event-by-name, versions 1, flexible 0+, type-id Quota
              hash 7cd60410-5182c150
              Limit struct 1+ tag 1583200 nullable 1+ required missing 9.9999998430674944E17 default null
                Value float64 1+ as float32

            shop.Shop.Sample: data, versions 0-1, flexible 0+
              hash 6ec05557-6d16a530
              Mass float64 0+ absent -1.9999999999999998E23 default -1.9999999999999998E23
              Label string 1+ default "1.9999999999999998E23"
              Parts []struct 0+
                Id int32 0+
                Atoms float64 1+ default 1.9999999999999998E23
            """;

    @ParameterizedTest
    @ValueSource(strings = {"update", "check", "compare"})
    void unchangedSourcesLeaveTheLockUnchanged(String mode) throws IOException {
        Files.writeString(lock(), LOCK);

        assertCompiles(clean("-Awirecord.lock.mode=" + mode), shop(SOURCE));

        assertEquals(LOCK, Files.readString(lock()));
    }

    @Test
    void aRewrittenLockAgreesWithItsBase() throws IOException {
        Path base = Files.writeString(folder.resolve("base.lock"), LOCK);
        Files.writeString(lock(), LOCK);
        JavaFileObject edited = shop(SOURCE.replace("float limit", "float limit, String owner"));

        assertEquals(List.of(), errors(clean().compile(edited)));

        assertTrue(lockText().contains("Atoms float64 1+ default 2.0E23"), lockText());
        assertEquals(List.of(), errors(inCi(base).compile(edited)));
    }

    /** The edit of the string only respells it, which must not count as the same value. */
    @ParameterizedTest
    @CsvSource({"1e18, 2e18", "-2e23, -3e23", "2e23, 3e23", "1.9999999999999998E23, 2.0E23"})
    void aChangedValueIsRejected(String before, String after) throws IOException {
        Files.writeString(lock(), LOCK);

        assertRejected("[Lock", clean(), shop(SOURCE.replace('"' + before + '"', '"' + after + '"')));
    }

    @Test
    void aCopyAgreesWithTheExportedSchema() throws IOException {
        Files.writeString(Files.createDirectory(schemas()).resolve("Event.json"), """
                {
                  "type": "data",
                  "name": "Quota",
                  // [wirecord: event]
                  "validVersions": "1",
                  "flexibleVersions": "0+",
                  "fields": [
                    { "name": "Limit", "type": "LimitValue", "versions": "0+", "nullableVersions": "0+", "taggedVersions": "0+", "tag": 1583200, "default": "null",
                      "about": "[wirecord: message event type-id=addd20e9 missing=Quota.Limit:9.9999998430674944E17] [wirecord: optional]", "fields": [
                      { "name": "Value", "type": "float64", "versions": "0+",
                        "about": "[wirecord: float32]" }
                    ] }
                  ]
                }
                """);
        String copy = "record View(@KafkaField(defaultValue = \"%s\") float limit) {}";

        assertCompiles(consumer(), view(copy.formatted("1e18")));

        Files.delete(lock());
        String log = consumer().compile(view(copy.formatted("2e18")));
        assertTrue(log.contains("[CopyDefault]"), log);
    }

    private static JavaFileObject shop(String text) {
        return file("shop.Shop", text);
    }

    private static List<String> errors(String log) {
        return log.lines().filter(line -> line.contains("error: ")).toList();
    }
}
