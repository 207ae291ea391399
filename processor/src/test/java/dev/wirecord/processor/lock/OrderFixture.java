package dev.wirecord.processor.lock;

import static dev.wirecord.processor.fixture.Sources.source;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.codec.MessageCodec;
import dev.wirecord.processor.fixture.Workspace;
import java.io.IOException;
import java.nio.file.Files;
import java.util.HexFormat;
import java.util.List;
import javax.tools.JavaFileObject;

/** Successive builds of one flexible message against one lock. */
abstract class OrderFixture extends LockFixture {

    /**
     * Declares the message; {@code @(} abbreviates {@code @KafkaField(}, {@code #1} {@code @KafkaCode(1)}, and a single
     * quote a double one.
     */
    static JavaFileObject order(String versions, String components, String nested) {
        return order(versions, false, components, nested);
    }

    static JavaFileObject order(String versions, boolean isDraft, String components, String nested) {
        String annotation =
                "@KafkaMessage(type = MessageType.DATA, versions = '%s', flexible = '0+', latestVersionUnstable = %s,"
                        + " adapters = {MillisInstant.class, MillisDuration.class})";
        return withAnnotation(annotation.formatted(versions, isDraft), components, nested);
    }

    static JavaFileObject event(String components, String nested) {
        return withAnnotation("@KafkaEvent(byName = false)", components, nested);
    }

    static JavaFileObject withAnnotation(String annotation, String components, String nested) {
        String text = """
                import dev.wirecord.conversation.KafkaError;
                import dev.wirecord.type.*;
                import java.math.BigDecimal;
                import java.nio.ByteBuffer;
                import java.time.*;
                import java.util.*;

                %s
                public record Order(%s) { %s }
                """.formatted(annotation, components, nested);
        return source(
                "shop.Order",
                text.replace("@(", "@KafkaField(").replace('\'', '"').replaceAll("#(-?\\d+)", "@KafkaCode($1)"));
    }

    /** Compiles with exactly these notes, and verifies that check mode accepts the resulting lock without any. */
    MessageCodec<Object> release(JavaFileObject order, String... notes) throws IOException {
        Workspace workspace = clean();
        assertNotes(List.of(notes), workspace, order);
        assertCompiles(clean("-Awirecord.lock.mode=check", "-proc:only"), order);
        return codec(workspace);
    }

    /** Updates the lock as {@link #release} does, but compiles no classes, which is faster. */
    void edit(JavaFileObject order, String... notes) throws IOException {
        assertNotes(List.of(notes), clean("-proc:only"), order);
        assertCompiles(clean("-Awirecord.lock.mode=check", "-proc:only"), order);
    }

    @SuppressWarnings("unchecked") // the record is unknown at compile time
    static MessageCodec<Object> codec(Workspace workspace) {
        ClassLoader loader = workspace.classLoader();
        try {
            return (MessageCodec<Object>) CodecRegistry.load(loader).codec(loader.loadClass("shop.Order"));
        } catch (ClassNotFoundException e) {
            throw new AssertionError(e);
        }
    }

    static Object read(MessageCodec<?> codec, String hex) {
        return codec.decodeWithVersion(HexFormat.of().parseHex(hex.replace(" ", "")));
    }

    void assertLockContains(String text) throws IOException {
        assertTrue(lockText().contains(text), lockText());
    }

    void editLock(String from, String to) throws IOException {
        assertLockContains(from);
        Files.writeString(lock(), Files.readString(lock()).replace(from, to));
    }
}
