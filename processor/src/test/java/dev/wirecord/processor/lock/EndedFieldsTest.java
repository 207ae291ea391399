package dev.wirecord.processor.lock;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.wirecord.codec.MessageCodec;
import dev.wirecord.error.InvalidValueException;
import dev.wirecord.schema.Versions;
import java.nio.file.Files;
import java.util.HexFormat;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that a program can stop setting a field whose versions have ended. */
@Tag("slow")
class EndedFieldsTest extends OrderFixture {

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void nullIsWrittenAsTheDefault(boolean ignorable) throws Exception {
        String components = """
                @ENDED String a, @ENDED List<Line> b, @ENDED Line c, @ENDED Short d, @ENDED Optional<String> e,
                @ENDED OpenEnum<S> f, @ENDED byte[] g""".replace("@ENDED", "@(versions = '0', ignorable = " + ignorable + ")");
        MessageCodec<Object> codec =
                release(order("0-1", components, "record Line(byte n, TaggedFields rest) {} enum S { #0 A, #1 B }"));
        Object unset = create(codec, new Object[7]);

        // The lowest version, which released readers know, and which a rewrite of the decoded value chooses too.
        assertEquals(0, codec.lowestVersionIn(Versions.ALL).applyAsInt(unset));
        assertEquals("0000" + "01" + "01" + "0000" + "0000" + "00" + "00" + "01" + "00", write(codec, unset, 0));
        assertEquals("0001" + "00", write(codec, unset, 1));
    }

    @Test
    void nullIsStillAnErrorInOtherFieldsAndInOtherMessageTypes() throws Exception {
        MessageCodec<Object> data = release(order("0-1", "@(versions = '1+') String a", ""));
        assertThrows(InvalidValueException.class, () -> write(data, create(data, new Object[1]), 1));

        Files.delete(lock());
        MessageCodec<Object> response = release(withAnnotation(
                "@KafkaMessage(type = MessageType.RESPONSE, apiKey = 7, versions = '0-1', flexible = '1+')",
                "@(versions = '0', ignorable = true) String a",
                ""));
        assertThrows(InvalidValueException.class, () -> write(response, create(response, new Object[1]), 0));
    }

    private static Object create(MessageCodec<Object> codec, Object[] components) throws ReflectiveOperationException {
        return codec.recordType().getConstructors()[0].newInstance(components);
    }

    private static String write(MessageCodec<Object> codec, Object value, int version) {
        return HexFormat.of().formatHex(codec.encodeWithVersion(value, version));
    }
}
