package dev.wirecord.processor.lock;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.testing.compile.JavaFileObjects;
import dev.wirecord.support.Page;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import javax.tools.JavaFileObject;
import org.junit.jupiter.api.Test;

/** A lock can have a difference from Kafka's schema, so it must let the user follow the error about that difference. */
class KafkaCorrectionTest extends LockFixture {

    private static final String NAME = "shop.AddOffsetsToTxnRequest";
    private static final String WRONG = "String transactionalId, int producerId, String groupId";
    private static final String RIGHT = "String transactionalId, long producerId, short producerEpoch, String groupId";
    private static final String ADVICE =
            "If this edit follows an error about Kafka's schema, add no field or version to satisfy the lock: if no deployed"
                    + " program uses the old bytes, delete the block of " + NAME
                    + " from wire.lock, and run a clean build.";

    @Test
    void twoMistakesAreCorrectedByDeletingTheBlock() throws IOException {
        lockSuppressed(request(25, WRONG));
        String differences = clean().compile(request(25, WRONG));
        assertEquals(
                List.of("short producerEpoch", "long producerId"), Page.matches("(?:Add|Write) `(.*?)`", differences));
        Path base = Files.copy(lock(), folder.resolve("base"));

        String errors = clean().compile(request(25, RIGHT));
        assertEquals(List.of(ADVICE, ADVICE), Page.matches("\\[Lock\\w+] .*?\\. (.*?\\.) ", errors));

        Files.writeString(lock(), Files.readString(lock()).replaceFirst("(?s)" + NAME + ":.*", ""));
        assertCompiles(clean(), request(25, RIGHT));

        Path overrides = Files.writeString(folder.resolve("base.overrides"), "# rules 2\n");
        List<String> names = Page.matches("`(\\S+): <reason>`", inCi(base).compile(request(25, RIGHT)));
        assertEquals(
                Page.matches(
                        "(?m)^(" + NAME + "\\S*): ",
                        Page.read("reference/lock.md").text()),
                names);
        Files.writeString(overrides, "# rules 2\n" + String.join("\n", names));
        assertCompiles(inCi(base), request(25, RIGHT));
    }

    @Test
    void storedRecordIsCorrectedOnlyIfNoValuesAreStored() throws IOException {
        String name = "shop.FeatureLevelRecord";
        String attributes = "METADATA, apiKey = 12, versions = \"0\", flexible = \"0+\"";
        JavaFileObject wrong = declare(name, attributes, "String name, int featureLevel");
        lockSuppressed(wrong);
        String differences = clean().compile(wrong);
        assertEquals(List.of("short featureLevel"), Page.matches("Write `(.*?)`", differences));
        JavaFileObject corrected = declare(name, attributes, "String name, short featureLevel");

        String error = clean().compile(corrected);
        assertEquals(
                List.of("only if no program has stored values with the old bytes, delete the block of " + name),
                Page.matches("to satisfy the lock: (.*?) from wire.lock", error));

        Files.writeString(lock(), Files.readString(lock()).replaceFirst("(?s)" + name + ":.*", ""));
        assertCompiles(clean(), corrected);
    }

    @Test
    void anotherApiGetsOnlyTheUsualAdvice() throws IOException {
        assertCompiles(clean("-proc:only"), request(26, WRONG));

        String errors = clean().compile(request(26, RIGHT));

        assertTrue(errors.contains("[LockFieldChanged]"), errors);
        assertFalse(errors.contains("Kafka's schema"), errors);
    }

    private void lockSuppressed(JavaFileObject message) throws IOException {
        String source = message.getCharContent(true).toString();
        assertCompiles(
                clean(),
                JavaFileObjects.forSourceString(
                        message.getName().replace(".java", ""),
                        source.replace("@KafkaMessage", "@SuppressWarnings(\"wirecord\") @KafkaMessage")));
    }

    private static JavaFileObject request(int key, String components) {
        return declare(NAME, "REQUEST, apiKey = " + key + ", versions = \"0-4\", flexible = \"3+\"", components);
    }
}
