package dev.wirecord.net;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.conversation.ApiKeys;
import dev.wirecord.conversation.KafkaError;
import dev.wirecord.kafka.GetTelemetrySubscriptionsRequest;
import dev.wirecord.kafka.GetTelemetrySubscriptionsRequestBuilder;
import dev.wirecord.kafka.GetTelemetrySubscriptionsResponseBuilder;
import dev.wirecord.kafka.PushTelemetryRequest;
import dev.wirecord.kafka.PushTelemetryRequestBuilder;
import dev.wirecord.kafka.PushTelemetryResponseBuilder;
import dev.wirecord.net.clients.Await;
import dev.wirecord.net.filter.Filter;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;

/** Covers client telemetry (KIP-714) through {@link Filter#allowClientApis}. */
class ClientTelemetryTest {

    private final List<String> pushedMetrics = new CopyOnWriteArrayList<>();

    @Test
    void bothApisAreRejectedByDefault() {
        try (MockBroker kafka = brokerWithTelemetry();
                KafkaProxy proxy = KafkaProxy.builder(kafka.address())
                        .filter(Filter.allowClientApis())
                        .start();
                KafkaConnection client = KafkaConnection.open(proxy.address())) {
            short rejected = KafkaError.CLUSTER_AUTHORIZATION_FAILED.code();

            assertEquals(
                    rejected,
                    client.send(new GetTelemetrySubscriptionsRequestBuilder().build())
                            .join()
                            .errorCode());
            assertEquals(
                    rejected,
                    client.send(new PushTelemetryRequestBuilder().build())
                            .join()
                            .errorCode());
        }
    }

    @Test
    void thePredicatePassesMetricsWithUnprefixedTopicNames() throws Exception {
        Filter allowList = Filter.allowClientApis(
                apiKey -> apiKey == ApiKeys.GET_TELEMETRY_SUBSCRIPTIONS || apiKey == ApiKeys.PUSH_TELEMETRY);
        Filter prefix = (request, context, next) -> next.send(request.rename((type, name) -> "acme." + name))
                .thenApply(response -> response.rename((type, name) -> name.substring("acme.".length())));
        try (MockBroker kafka = brokerWithTelemetry();
                KafkaProxy proxy = KafkaProxy.builder(kafka.address())
                        .filter(allowList)
                        .filter(prefix)
                        .start();
                var producer = new KafkaProducer<>(
                        Map.of("bootstrap.servers", proxy.address()), new StringSerializer(), new StringSerializer())) {
            kafka.topic("acme.orders").create(1);
            producer.send(new ProducerRecord<>("orders", "tea")).get();

            Await.until("metrics of the topic", () -> pushedMetrics.stream().anyMatch(text -> text.contains("orders")));
            assertTrue(pushedMetrics.stream().noneMatch(text -> text.contains("acme.orders")));
        }
    }

    /** Starts a broker that subscribes to all metrics, without compression. */
    private MockBroker brokerWithTelemetry() {
        var subscription = new GetTelemetrySubscriptionsResponseBuilder()
                .clientInstanceId(UUID.randomUUID())
                .requestedMetrics(List.of("*"))
                .pushIntervalMs(100)
                .telemetryMaxBytes(1 << 20)
                .build();
        return MockBroker.builder()
                .filter(Filter.serve(
                        GetTelemetrySubscriptionsRequest.class, (request, context) -> completedFuture(subscription)))
                .filter(Filter.serve(PushTelemetryRequest.class, (request, context) -> {
                    pushedMetrics.add(
                            ISO_8859_1.decode(request.metrics().duplicate()).toString());
                    return completedFuture(new PushTelemetryResponseBuilder().build());
                }))
                .start();
    }
}
