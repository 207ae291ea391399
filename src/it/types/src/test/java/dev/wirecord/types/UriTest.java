package dev.wirecord.types;

import static dev.wirecord.types.Codecs.assertBytes;
import static dev.wirecord.types.Codecs.codec;
import static dev.wirecord.types.Codecs.invalid;
import static dev.wirecord.types.Codecs.malformed;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.annotation.KafkaField;
import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.MessageType;
import dev.wirecord.error.MalformedMessageException;
import dev.wirecord.logical.LogicalType;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;

class UriTest {

    @KafkaMessage(type = MessageType.DATA, versions = "0")
    record Link(@KafkaField(defaultValue = "urn:none") URI target, List<URI> mirrors) {}

    static final class Ports {
        static int toWire(URI uri) {
            return uri.getPort();
        }

        static URI fromWire(int port) {
            return URI.create("tcp://host:" + port);
        }
    }

    @KafkaMessage(type = MessageType.DATA, versions = "0")
    record Adapted(@KafkaField(adapter = Ports.class) URI target) {}

    @Test
    void hasTheBytesOfItsText() {
        assertBytes("0003 613a62 00000001 0003 2fc3a9", new Link(URI.create("a:b"), List.of(URI.create("/é"))), 0);
        assertEquals(URI.create("urn:none"), new UriTest_LinkBuilder().build().target());
        assertTrue(LogicalType.is(codec(Link.class).schema().fields().get(0), LogicalType.Kind.URI));
    }

    @Test
    void anAdapterReplacesTheMapping() {
        assertBytes("00002384", new Adapted(URI.create("tcp://host:9092")), 0);
    }

    @Test
    void theErrorForInvalidTextOmitsItsPassword() {
        String text = "db://app:secret@host/a b";
        String hex = HexFormat.of().formatHex(text.getBytes(UTF_8));

        MalformedMessageException error = malformed(Link.class, 0, "0000 00000001 0018" + hex);

        assertEquals("mirrors[0]", error.fieldPath().orElseThrow());
        String reason =
                assertThrows(URISyntaxException.class, () -> new URI(text)).getReason();
        assertEquals("invalid URI: " + reason + " at index 22", error.getCause().getMessage());
        assertOmitsSecret(error);
    }

    @Test
    void rejectsAUriThatWouldDecodeAsAnother() {
        URI relative = URI.create("/dir/").relativize(URI.create("/dir/a:b?token=secret"));
        assertEquals("a:b", relative.getPath());

        var error = invalid(new Link(relative, List.of()), 0);

        assertEquals("target", error.fieldPath().orElseThrow());
        assertOmitsSecret(error);
    }

    private static void assertOmitsSecret(Throwable error) {
        StringWriter log = new StringWriter();
        error.printStackTrace(new PrintWriter(log));
        assertFalse(log.toString().contains("secret"), log::toString);
    }
}
