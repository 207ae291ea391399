package dev.wirecord.serde;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.codec.MessageCodec;
import dev.wirecord.error.DuplicateCodecException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Creates the serde of an event whose class path has two codecs for one API key, or for one record. */
class ConflictingCodecsTest {

    private static final String REQUEST = """
            @KafkaMessage(type = MessageType.REQUEST, apiKey = 1500, versions = "0", flexible = "none")
            record PingRequest() {}
            """;

    @Test
    void aConflictOfApiKeysDoesNotAffectLookupsByClass(@TempDir Path directory) throws Exception {
        try (var loader = besideTheRequest(
                directory, "@KafkaEvent(byName = false) public record Sale(String id) {" + REQUEST + "}")) {
            Class<?> sale = loader.loadClass("shop.Sale");
            var configured = new WirecordSerde<Object>();
            configured.configure(Map.of("wirecord.value.class", sale), false);
            Object value = Generation.create(sale, "17");

            byte[] bytes = configured.serializer().serialize("sales", value);

            assertEquals(value, WirecordSerde.of(sale).deserializer().deserialize("sales", bytes));
            for (String name : List.of("shop.PingRequest", "shop.Sale$PingRequest")) {
                assertEquals(
                        name,
                        CodecRegistry.codecOf(loader.loadClass(name))
                                .recordType()
                                .getName());
            }
            String error = assertThrows(DuplicateCodecException.class, () -> CodecRegistry.load(loader))
                    .toString();
            assertTrue(error.contains("two codecs for the request with API key 1500"), error);
        }
    }

    private static URLClassLoader besideTheRequest(Path directory, String sale) throws Exception {
        Path catalog = directory.resolve("catalog");
        Path fork = directory.resolve("fork");
        Generation.compile(catalog, "PingRequest", REQUEST);
        Generation.compile(fork, "Sale", sale, "-Awirecord.provider=shop.ForkCodecs");
        return new URLClassLoader(
                new URL[] {catalog.toUri().toURL(), fork.toUri().toURL()});
    }

    @Test
    void theErrorForTwoCodecsOfOneRecordAdvisesPassingTheCodec(@TempDir Path directory) throws Exception {
        try (var loader =
                besideTheRequest(directory, "@KafkaEvent(byName = false) public record Sale(String id) {}" + REQUEST)) {
            Class<?> sale = loader.loadClass("shop.Sale");

            String error = assertThrows(DuplicateCodecException.class, () -> WirecordSerde.of(sale))
                    .toString();

            assertTrue(
                    error.contains("Pass the INSTANCE of its generated codec to of(..) instead of the class"), error);
            assertTrue(error.contains("two codecs for the record shop.PingRequest"), error);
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
