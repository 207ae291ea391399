package dev.wirecord.upgrade;

import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.wirecord.codec.ApiVersionRange;
import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.codec.MessageCodec;
import dev.wirecord.conversation.ApiKeys;
import dev.wirecord.conversation.KafkaError;
import dev.wirecord.kafka.MetadataRequest;
import dev.wirecord.kafka.MetadataRequestBuilder;
import dev.wirecord.kafka.MetadataResponseBuilder;
import dev.wirecord.net.KafkaConnection;
import dev.wirecord.net.KafkaProxy;
import dev.wirecord.net.KafkaProxyBuilder;
import dev.wirecord.net.KafkaServer;
import dev.wirecord.net.KafkaServerBuilder;
import dev.wirecord.net.MockBroker;
import dev.wirecord.net.filter.Filter;
import dev.wirecord.net.internal.release.ReleasedApi;
import dev.wirecord.schema.MessageSchema;
import dev.wirecord.schema.Versions;
import dev.wirecord.support.Repository;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** The programs that {@link NextKafkaTest} runs on other catalogs. They take and return only JDK types, and "" for no release. */
final class Scenarios {

    private Scenarios() {}

    /** Returns the offer of each kind of endpoint, as "key:lowest-highest". */
    static Map<String, Set<String>> offers(String release, String upstream) {
        Map<String, Set<String>> offers = new TreeMap<>();
        try (KafkaServer server = server(release).start();
                MockBroker mock = mock(release);
                KafkaProxy proxy = proxy(release, upstream).start();
                KafkaProxy filtered =
                        proxy(release, upstream).filter(passThrough()).start()) {
            offers.put("mock", offer(mock.address()));
            offers.put("proxy", offer(proxy.address()));
            offers.put("proxy with a filter", offer(filtered.address()));
            CodecRegistry registry = Catalog.INSTANCE.registry();
            for (MessageCodec<?> request : Catalog.INSTANCE.requests()) {
                if (request.apiKey() != ApiKeys.API_VERSIONS) {
                    Class<?> response = registry.response(request.apiKey()).recordType();
                    server.on(request.recordType(), response).fail(KafkaError.POLICY_VIOLATION);
                    mock.on(request.recordType(), response).fail(KafkaError.POLICY_VIOLATION);
                    proxy.on(request.recordType(), response).fail(KafkaError.POLICY_VIOLATION);
                }
            }
            offers.put("server with rules", offer(server.address()));
            offers.put("mock with rules", offer(mock.address()));
            offers.put("proxy with rules", offer(proxy.address()));
        }
        return offers;
    }

    static Set<String> offerOfNamedVersions(int lowest, int highest) {
        try (KafkaServer server =
                server("").versions(MetadataRequest.class, lowest, highest).start()) {
            server.on(MetadataRequest.class).fail(KafkaError.POLICY_VIOLATION);
            return offer(server.address());
        }
    }

    /** Returns the endpoints that respond to a Metadata request in this version, whatever they offer. */
    static Set<String> respondingToMetadata(String release, int version) {
        try (KafkaServer server = server(release).start();
                MockBroker mock = mock(release);
                MockBroker upstream = mock(NextKafka.RELEASE);
                KafkaProxy proxy = proxy(release, upstream.address()).start();
                KafkaProxy filtered =
                        proxy(release, upstream.address()).filter(passThrough()).start()) {
            server.on(MetadataRequest.class).answer(request -> new MetadataResponseBuilder().build());
            Map<String, String> addresses = new TreeMap<>(Map.of(
                    "server", server.address(),
                    "mock", mock.address(),
                    "proxy", proxy.address(),
                    "proxy with a filter", filtered.address()));
            addresses.values().removeIf(address -> !respondsToMetadata(address, version));
            return addresses.keySet();
        }
    }

    private static boolean respondsToMetadata(String address, int version) {
        try (KafkaConnection connection = KafkaConnection.to(address)
                .versions(List.of(new ApiVersionRange(ApiKeys.METADATA, version, version)))
                .open()) {
            return connection
                    .send(new MetadataRequestBuilder().build())
                    .handle((response, error) -> error == null)
                    .join();
        }
    }

    /** Returns the version in which a KafkaConnection sends Metadata to a mock. */
    static int negotiatedMetadataVersion(String release) {
        try (MockBroker mock = mock(release);
                KafkaConnection connection = KafkaConnection.open(mock.address())) {
            CompletableFuture<Integer> version = new CompletableFuture<>();
            mock.on(MetadataRequest.class).answerWithContext((request, context) -> {
                version.complete(context.apiVersion());
                return new MetadataResponseBuilder().build();
            });
            connection.send(new MetadataRequestBuilder().build()).join();
            return version.join();
        }
    }

    /** Sends a value with kafka-clients through a filtering proxy to a mock, and returns what a consumer reads. */
    static List<String> produceAndConsume(String release, String value) throws Exception {
        try (MockBroker mock = mock(release);
                KafkaProxy proxy =
                        proxy(release, mock.address()).filter(passThrough()).start();
                KafkaProducer<String, String> producer = new KafkaProducer<>(
                        Map.of("bootstrap.servers", proxy.address()), new StringSerializer(), new StringSerializer());
                KafkaConsumer<String, String> consumer = new KafkaConsumer<>(
                        Map.of(
                                "bootstrap.servers",
                                proxy.address(),
                                "auto.offset.reset",
                                "earliest",
                                "fetch.max.wait.ms",
                                50),
                        new StringDeserializer(),
                        new StringDeserializer())) {
            producer.send(new ProducerRecord<>("orders", value)).get(1, TimeUnit.MINUTES);
            consumer.assign(List.of(new TopicPartition("orders", 0)));
            List<String> values = new ArrayList<>();
            consumer.poll(Duration.ofMinutes(1)).forEach(record -> values.add(record.value()));
            return values;
        }
    }

    /** Returns the release table with the APIs of the catalog as the next release. */
    static String releaseTable() {
        List<ReleasedApi> apis = new ArrayList<>();
        for (MessageCodec<?> request : Catalog.INSTANCE.requests()) {
            MessageSchema schema = request.schema();
            Versions stable = schema.latestVersionUnstable()
                    ? Versions.range(
                            schema.versions().lowest(), schema.versions().highest() - 1)
                    : schema.versions();
            apis.add(new ReleasedApi(
                    request.apiKey(), Catalog.apiName(request), schema.versions(), stable, schema.listeners()));
        }
        return ReleaseRows.with(Repository.read(ReleaseRows.FILE), NextKafka.RELEASE, apis);
    }

    /** Runs a test of this package, and returns its failure message. */
    static String failureOf(String testClass, String method) throws ReflectiveOperationException {
        Object test = Class.forName(testClass).getDeclaredConstructor().newInstance();
        return assertThrows(AssertionError.class, () -> Internals.call(test, method))
                .getMessage();
    }

    private static Set<String> offer(String address) {
        try (KafkaConnection connection = KafkaConnection.open(address)) {
            return connection.versions().stream()
                    .map(api -> api.apiKey() + ":" + api.lowest() + "-" + api.highest())
                    .collect(Collectors.toCollection(TreeSet::new));
        }
    }

    private static Filter passThrough() {
        return (request, context, next) -> next.send(request);
    }

    private static KafkaServerBuilder server(String release) {
        return release.isEmpty() ? KafkaServer.builder() : KafkaServer.builder().release(release);
    }

    private static KafkaProxyBuilder proxy(String release, String upstream) {
        return release.isEmpty()
                ? KafkaProxy.builder(upstream)
                : KafkaProxy.builder(upstream).release(release);
    }

    private static MockBroker mock(String release) {
        return (release.isEmpty() ? MockBroker.builder() : MockBroker.builder().release(release)).start();
    }
}
