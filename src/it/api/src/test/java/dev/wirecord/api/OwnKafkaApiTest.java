package dev.wirecord.api;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.wirecord.codec.CodecProvider;
import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.codec.KafkaRequest;
import dev.wirecord.conversation.KafkaError;
import dev.wirecord.error.DuplicateCodecException;
import dev.wirecord.flink.WirecordDeserializationSchema;
import dev.wirecord.flink.WirecordSerializationSchema;
import dev.wirecord.json.WirecordJson;
import dev.wirecord.kafka.KafkaCodecs;
import dev.wirecord.kafka.MetadataRequest;
import dev.wirecord.net.KafkaConnection;
import dev.wirecord.net.KafkaProxy;
import dev.wirecord.net.MockBroker;
import dev.wirecord.net.filter.Filter;
import dev.wirecord.serde.WirecordSerializer;
import dev.wirecord.support.Repository;
import dev.wirecord.testing.RoundTrip;
import java.io.IOException;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Uses the sample's records for AddOffsetsToTxn on a class path that also has the catalog's. */
class OwnKafkaApiTest {

    private static final String REQUEST = "dev.wirecord.samples.txn.AddOffsetsToTxnRequest";
    private static final String JSON = """
            {"transactionalId":"t","producerId":7,"producerEpoch":2,"groupId":"g"}""";

    private static URLClassLoader loader;

    @BeforeAll
    static void compileTheSample(@TempDir Path project) throws IOException {
        Path sources = Repository.path("samples/src/main/java/dev/wirecord/samples/txn");
        loader = Compilation.loader(Compilation.compile(sources, project, "-Awirecord.provider=shop.Codecs"));
    }

    @AfterAll
    static void close() throws IOException {
        loader.close();
    }

    @Test
    void everyLibraryFindsTheCodecByClass() throws Exception {
        assertLibrariesWork(loader.loadClass(REQUEST));
    }

    private static <T> void assertLibrariesWork(Class<T> type) throws Exception {
        byte[] bytes = HexFormat.of().parseHex("0004" + "0274" + "0000000000000007" + "0002" + "0267" + "00");

        T request = WirecordJson.of(type).fromJson(JSON, 4);

        assertArrayEquals(bytes, WirecordSerializer.of(type, 4).serialize("requests", request));
        assertArrayEquals(bytes, WirecordSerializationSchema.of(type, "4").serialize(request));
        assertEquals(request, WirecordDeserializationSchema.of(type).deserialize(bytes));
        RoundTrip.of(type).check();
    }

    @Test
    void theAdviceOfTheRegistryWorksForAConnectionAndAMock() throws Exception {
        assertThrows(DuplicateCodecException.class, () -> CodecRegistry.load(loader));
        CodecRegistry registry = Compilation.inContext(loader, CodecRegistry::loadReplacingCatalog);

        for (CodecRegistry ofMock : List.of(registry, CodecRegistry.of(new KafkaCodecs()))) {
            try (MockBroker broker = MockBroker.builder().registry(ofMock).start();
                    KafkaConnection connection = KafkaConnection.to(broker.address())
                            .registry(registry)
                            .open()) {
                // INVALID_PRODUCER_ID_MAPPING, because no producer has that transactional id.
                assertEquals("AddOffsetsToTxnResponse[throttleTimeMs=0, errorCode=49]", send(connection));
            }
        }
    }

    @Test
    void proxyWithOnlyOwnCodecsUsesKafkasForOtherApis() throws Exception {
        var own =
                (CodecProvider) loader.loadClass("shop.Codecs").getConstructor().newInstance();
        CodecRegistry registry = CodecRegistry.of(new KafkaCodecs()).with(own);

        try (MockBroker broker = MockBroker.builder().registry(registry).start();
                KafkaProxy proxy = KafkaProxy.builder(broker.address())
                        .registry(CodecRegistry.of(own))
                        .filter(Filter.authorize((type, name, context) -> KafkaError.POLICY_VIOLATION))
                        .start();
                KafkaConnection connection =
                        KafkaConnection.to(proxy.address()).registry(registry).open()) {
            assertEquals("AddOffsetsToTxnResponse[throttleTimeMs=0, errorCode=44]", send(connection));
            var node = connection
                    .send(MetadataRequest.builder().build())
                    .get(1, TimeUnit.MINUTES)
                    .brokers()
                    .get(0);
            assertEquals(proxy.broker(1).address(), node.host() + ":" + node.port());
        }
    }

    private static String send(KafkaConnection connection) throws Exception {
        var request =
                (KafkaRequest<?>) WirecordJson.of(loader.loadClass(REQUEST)).fromJson(JSON, 4);
        return connection.send(request).get(1, TimeUnit.MINUTES).toString();
    }
}
