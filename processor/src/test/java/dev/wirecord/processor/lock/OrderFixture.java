package dev.wirecord.processor.lock;

import static dev.wirecord.processor.fixture.Sources.source;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import javax.tools.JavaFileObject;

/** Successive builds of one flexible message against one lock. */
abstract class OrderFixture extends LockFixture {

    /** Declares the message; {@code @(} abbreviates {@code @KafkaField(}, and {@code #1} {@code @KafkaCode(1)}. */
    static JavaFileObject order(String versions, String components, String nested) {
        return order(versions, false, components, nested);
    }

    static JavaFileObject order(String versions, boolean isDraft, String components, String nested) {
        String text = """
                import dev.wirecord.conversation.KafkaError;
                import dev.wirecord.type.*;
                import java.math.BigDecimal;
                import java.time.*;
                import java.util.*;

                @KafkaMessage(type = MessageType.DATA, versions = "%s", flexible = "0+", latestVersionUnstable = %s)
                public record Order(%s) { %s }
                """.formatted(versions, isDraft, components, nested);
        return source("shop.Order", text.replace("@(", "@KafkaField(").replaceAll("#(-?\\d+)", "@KafkaCode($1)"));
    }

    /** Compiles with exactly these notes, and verifies that check mode accepts the resulting lock without any. */
    void release(JavaFileObject order, String... notes) throws IOException {
        assertNotes(List.of(notes), clean(), order);
        assertCompiles(clean("-Awirecord.lock.mode=check", "-proc:only"), order);
    }

    void assertLockContains(String text) throws IOException {
        assertTrue(Files.readString(lock()).contains(text), Files.readString(lock()));
    }

    void editLock(String from, String to) throws IOException {
        assertLockContains(from);
        Files.writeString(lock(), Files.readString(lock()).replace(from, to));
    }
}
