package dev.wirecord.net;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.conversation.ApiKeys;
import dev.wirecord.conversation.KafkaError;
import dev.wirecord.kafka.ApiVersionsRequest;
import dev.wirecord.kafka.ApiVersionsResponseBuilder;
import dev.wirecord.kafka.ApiVersionsResponse_ApiVersionBuilder;
import dev.wirecord.kafka.MetadataRequestBuilder;
import dev.wirecord.net.internal.client.ClientHandshake;
import dev.wirecord.oracle.broker.SharedBroker;
import java.io.File;
import java.io.UncheckedIOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Covers the ApiVersions requests with which a {@link KafkaConnection} opens (KIP-511). */
class ApiVersionsHandshakeTest {

    /** The highest version of ApiVersions is 4 in Kafka 4.0, and 3 in Kafka 3.8. */
    @Test
    void theProxyAndThenTheBrokerLowerTheVersion() throws Exception {
        try (MockBroker kafka = MockBroker.builder().release("3.8").start();
                KafkaProxy proxy =
                        KafkaProxy.builder(kafka.address()).release("4.0").start();
                KafkaConnection client = KafkaConnection.open(proxy.address())) {
            var metadata = client.send(new MetadataRequestBuilder().build()).get(30, TimeUnit.SECONDS);

            assertEquals(1, metadata.brokers().size());
        }
    }

    @Test
    void theRetriesEndIfEveryVersionIsRejected() {
        var offer = new ApiVersionsResponse_ApiVersionBuilder()
                .apiKey((short) ApiKeys.API_VERSIONS)
                .maxVersion((short) 3)
                .build();
        List<Integer> versions = new CopyOnWriteArrayList<>();
        try (KafkaServer server = KafkaServer.builder()
                .filter((request, context, next) -> {
                    versions.add(request.apiVersion());
                    return next.send(request);
                })
                .start()) {
            server.on(ApiVersionsRequest.class)
                    .answer(request -> new ApiVersionsResponseBuilder()
                            .errorCode(KafkaError.UNSUPPORTED_VERSION.code())
                            .apiKeys(List.of(offer))
                            .build());

            var failure = assertThrows(UncheckedIOException.class, () -> KafkaConnection.open(server.address()));

            assertEquals(List.of(5, 3, 2, 1, 0), versions);
            String expected = "The ApiVersions request to " + server.address() + " failed: UNSUPPORTED_VERSION";
            assertTrue(failure.toString().contains(expected), failure::toString);
        }
    }

    @ParameterizedTest
    @CsvSource({"1.4.0-rc1, 1.4.0-rc1", "1.4.0+build.7, unknown", "2027_01, unknown", "1.4-, unknown", "'', unknown"})
    void onlyAValidSoftwareVersionIsSent(String manifestVersion, String sent) throws Exception {
        List<String> received = new CopyOnWriteArrayList<>();
        try (KafkaServer server = KafkaServer.builder()
                .filter((request, context, next) -> {
                    received.add(((ApiVersionsRequest) request.body()).clientSoftwareVersion());
                    return next.send(request);
                })
                .start()) {
            openFromShadedJar(server.address(), manifestVersion);
        }

        assertEquals(List.of(sent), received);
    }

    @Test
    @Tag("slow")
    void aRealBrokerAcceptsAnApplicationWithBuildMetadata() {
        String broker = SharedBroker.get().bootstrapServers();

        assertDoesNotThrow(() -> openFromShadedJar(broker, "1.4.0+build.7"));
    }

    /** Connects with a copy of the library whose package has the version of an application's manifest. */
    private static void openFromShadedJar(String address, String manifestVersion) throws Exception {
        List<URL> path = new ArrayList<>();
        for (String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
            path.add(Path.of(entry).toUri().toURL());
        }
        try (URLClassLoader shaded =
                new URLClassLoader(path.toArray(URL[]::new), ClassLoader.getPlatformClassLoader()) {
                    {
                        definePackage(
                                ClientHandshake.class.getPackageName(),
                                null,
                                null,
                                null,
                                null,
                                manifestVersion,
                                null,
                                null);
                    }
                }) {
            Object connection = shaded.loadClass(KafkaConnection.class.getName())
                    .getMethod("open", String.class)
                    .invoke(null, address);
            ((AutoCloseable) connection).close();
        }
    }
}
