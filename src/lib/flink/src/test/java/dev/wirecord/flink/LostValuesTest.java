package dev.wirecord.flink;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.codec.MessageCodec;
import dev.wirecord.error.UnsupportedVersionException;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import org.apache.flink.core.memory.DataOutputSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A serializer fails where it would swap or lose a value, or write one that nobody can read. */
@Tag("slow")
class LostValuesTest {

    @TempDir
    Path directory;

    /** Returns the classes of an event that was compiled against one version of a library class, and runs with another. */
    private Generation stale(String compiledAgainst, String atRunTime) throws IOException {
        Generation event = Generation.compile(
                directory.resolve("event"),
                "@KafkaEvent(byName = false) public record Sale(Money price) {}",
                compiledAgainst);
        Generation library = Generation.compile(directory.resolve("library"), atRunTime);
        return new Generation(new URLClassLoader(
                new URL[] {library.loader().getURLs()[0], event.loader().getURLs()[0]}));
    }

    @Test
    void aCodecThatWouldSwapComponentsIsRejected() throws Exception {
        Class<Object> sale = stale(
                        "public record Money(long cents, long count) {}",
                        "public record Money(long count, long cents) {}")
                .type("Sale");

        String message = assertThrows(IllegalStateException.class, () -> CodecSerializer.of(sale))
                .getMessage();

        assertTrue(message.startsWith("com.example.Money has its components in a different order"), message);
    }

    @Test
    void aValueThatSetsAFieldWhichTheCodecLacksIsRejected() throws Exception {
        Generation job =
                stale("public class Money { public long cents; }", "public class Money { public long cents, fee; }");
        CodecSerializer<Object> serializer = CodecSerializer.of(job.type("Sale"));
        Object price = job.create("Money");
        Object sale = job.create("Sale", price);
        serializer.copy(sale);

        job.type("Money").getField("fee").setLong(price, 3);

        String message = assertThrows(IllegalStateException.class, () -> serializer.copy(sale))
                .getMessage();
        assertTrue(message.startsWith("com.example.Money has the field fee, which the codec lacks"), message);
    }

    @Test
    void aSingleVersionRejectsUnknownFieldsOfALaterOne() throws Exception {
        String event = "@KafkaEvent(byName = true, versions = \"1-2\") public record Order(String id, %s) {}";
        Generation newer = Generation.compile(
                directory.resolve("newer"), event.formatted("@KafkaField(versions = \"2+\") String coupon"));
        Generation older = Generation.compile(directory.resolve("older"), event.formatted("TaggedFields unknown"));
        MessageCodec<Object> writer = CodecSerializer.codecOf(newer.type("Order"));
        MessageCodec<Object> reader = CodecSerializer.codecOf(older.type("Order"));
        Object read = reader.decodeWithVersion(writer.encodeWithVersion(newer.create("Order", "17", "SPRING"), 2));

        assertThrows(
                UnsupportedVersionException.class,
                () -> CodecSerializer.of(reader, "1").serialize(read, new DataOutputSerializer(64)));
        assertEquals(read, CodecSerializer.of(reader, "1+").copy(read));
    }
}
