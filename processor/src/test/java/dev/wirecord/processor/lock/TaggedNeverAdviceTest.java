package dev.wirecord.processor.lock;

import static dev.wirecord.processor.fixture.Sources.source;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.codec.MessageCodec;
import dev.wirecord.processor.fixture.Workspace;
import java.nio.charset.StandardCharsets;
import javax.tools.JavaFileObject;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Follows the advice for {@code versions = "none"} on a released field, whose value must no longer be stored. */
@Tag("slow")
class TaggedNeverAdviceTest extends LockFixture {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            true | record Order(String id, @KafkaField(%s) String cache) { public Order() { this("ID", "SECRET"); } } \
            | record Order(String id) { public Order() { this("ID"); } }
            true | class Order { String id = "ID"; @KafkaField(%s) String cache = "SECRET"; } \
            | class Order { String id = "ID"; transient String cache = "SECRET"; }
            false | record Order(String id, @KafkaField(%s tag = 0) String cache) { public Order() { this("ID", "SECRET"); } } \
            | record Order(String id) { public Order() { this("ID"); } @KafkaRetired record Retired(@SuppressWarnings("wirecord") @KafkaField(tag = 0) String cache) {} }
            false | class Order { String id = "ID"; @KafkaField(%s tag = 0) String cache = "SECRET"; } \
            | class Order { String id = "ID"; transient String cache = "SECRET"; @KafkaRetired record Retired(@SuppressWarnings("wirecord") @KafkaField(tag = 0) String cache) {} }
            """)
    void theValueIsNoLongerStoredAndBothProgramsReadEachOther(boolean byName, String released, String advised)
            throws Exception {
        Workspace before = clean();
        assertCompiles(before, order(byName, released.formatted("")));
        assertRejected(
                "[TaggedNever]",
                clean(),
                order(byName, released.formatted("versions = \"none\"" + (byName ? "" : ","))));

        Workspace after = clean();
        String log = after.compile(order(byName, advised));

        assertFalse(log.contains("error") || log.contains("warning"), log);
        MessageCodec<?> oldCodec = codec(before);
        MessageCodec<?> newCodec = codec(after);
        byte[] oldBytes = encodeNew(oldCodec);
        byte[] newBytes = encodeNew(newCodec);
        assertTrue(text(oldBytes).contains("SECRET"));
        assertTrue(text(newBytes).contains("ID"));
        assertFalse(text(newBytes).contains("SECRET"));
        assertEquals(text(newBytes), text(reencode(newCodec, oldBytes)));
        assertEquals(text(newBytes), text(reencode(oldCodec, newBytes)));
    }

    private static JavaFileObject order(boolean byName, String declaration) {
        return source("shop.Order", "@KafkaEvent(byName = " + byName + ") public " + declaration);
    }

    private static MessageCodec<?> codec(Workspace workspace) throws Exception {
        return CodecRegistry.codecOf(workspace.classLoader().loadClass("shop.Order"));
    }

    private static <T> byte[] encodeNew(MessageCodec<T> codec) throws ReflectiveOperationException {
        return codec.encodeWithVersion(codec.recordType().getConstructor().newInstance(), 1);
    }

    private static <T> byte[] reencode(MessageCodec<T> codec, byte[] bytes) {
        return codec.encodeWithVersion(codec.decodeWithVersion(bytes), 1);
    }

    private static String text(byte[] bytes) {
        return new String(bytes, StandardCharsets.ISO_8859_1);
    }
}
