package dev.wirecord.serde;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.codec.MessageCodec;
import dev.wirecord.error.DuplicateCodecException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Creates the serde of an event whose class path has two codecs for one API key, as beside a fork of the catalog. */
class ConflictingCodecsTest {

    private static final String REQUEST = """
            @KafkaMessage(type = MessageType.REQUEST, apiKey = 1500, versions = "0")
            record PingRequest() {}
            """;

    @Test
    void theErrorAdvisesPassingTheCodec(@TempDir Path directory) throws Exception {
        Path catalog = directory.resolve("catalog");
        Path fork = directory.resolve("fork");
        Generation.compile(catalog, "PingRequest", REQUEST);
        Generation.compile(fork, "Sale", "@KafkaEvent public record Sale(String id) {" + REQUEST + "}");
        try (var loader = new URLClassLoader(
                new URL[] {catalog.toUri().toURL(), fork.toUri().toURL()})) {
            Class<?> sale = loader.loadClass("shop.Sale");

            String error = assertThrows(DuplicateCodecException.class, () -> WirecordSerde.of(sale))
                    .toString();

            assertTrue(
                    error.contains("Pass the INSTANCE of its generated codec to of(..) instead of the class"), error);
            assertTrue(error.contains("two codecs for the request with API key 1500"), error);
            assertRoundTrip((MessageCodec<?>)
                    loader.loadClass("shop.SaleCodec").getField("INSTANCE").get(null));
        }
    }

    private static <T> void assertRoundTrip(MessageCodec<T> codec) throws ReflectiveOperationException {
        T sale = Generation.create(codec.recordType(), "17");
        WirecordSerde<T> serde = WirecordSerde.of(codec);
        assertEquals(
                sale,
                serde.deserializer().deserialize("sales", serde.serializer().serialize("sales", sale)));
    }
}
