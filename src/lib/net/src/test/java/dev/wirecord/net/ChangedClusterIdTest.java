package dev.wirecord.net;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.wirecord.conversation.KafkaError;
import dev.wirecord.kafka.ApiVersionsRequest;
import dev.wirecord.kafka.ApiVersionsRequestBuilder;
import dev.wirecord.kafka.MetadataRequest;
import dev.wirecord.kafka.MetadataResponseBuilder;
import dev.wirecord.net.clients.Await;
import dev.wirecord.net.filter.Filter;
import dev.wirecord.support.Page;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;

/** Covers a gateway that replaces the cluster id, which clients send back in ApiVersions (KIP-1242). */
class ChangedClusterIdTest {

    private static final Filter HIDES_CLUSTER_ID = Filter.of(
            MetadataRequest.class,
            (request, context, next) -> next.apply(request)
                    .thenApply(response -> MetadataResponseBuilder.from(response)
                            .clusterId("hidden")
                            .build()));

    @Test
    void theReferenceShowsTheFilter() {
        Page.read("reference/filters.md").assertShowsExamplesOf(ChangedClusterIdTest.class);
    }

    @Test
    void aProducerRebootstrapsRepeatedlyIfOnlyResponsesChange() throws Exception {
        AtomicInteger rebootstraps = new AtomicInteger();
        Filter counting = Filter.of(
                ApiVersionsRequest.class,
                (request, context, next) -> next.apply(request).thenApply(response -> {
                    if (response.errorCode() == KafkaError.REBOOTSTRAP_REQUIRED.code()) {
                        rebootstraps.incrementAndGet();
                    }
                    return response;
                }));
        try (MockBroker kafka = MockBroker.start();
                KafkaProxy proxy = gateway(kafka, counting);
                KafkaProducer<String, String> producer = producer(proxy)) {
            var sent = producer.send(new ProducerRecord<>("orders", "tea"));

            Await.until("three rebootstraps", () -> rebootstraps.get() >= 3);
            assertFalse(sent.isDone());
            producer.close(Duration.ZERO);
        }
    }

    @Test
    void aProducerSendsIfItsApiVersionsRequestsLoseBothIds() throws Exception {
        // tag::clear[]
        Filter clearIds = Filter.of(
                ApiVersionsRequest.class,
                (request, context, next) -> next.apply(ApiVersionsRequestBuilder.from(request)
                        .clusterId(null)
                        .nodeId(-1)
                        .build()));
        // end::clear[]
        try (MockBroker kafka = MockBroker.start();
                KafkaProxy proxy = gateway(kafka, clearIds);
                KafkaProducer<String, String> producer = producer(proxy)) {
            var sent = producer.send(new ProducerRecord<>("orders", "tea"));

            assertEquals(0, sent.get(30, TimeUnit.SECONDS).offset());
        }
    }

    private static KafkaProxy gateway(MockBroker kafka, Filter ofApiVersions) {
        kafka.topic("orders").create(1);
        return KafkaProxy.builder(kafka.address())
                .filter(HIDES_CLUSTER_ID)
                .filter(ofApiVersions)
                .start();
    }

    private static KafkaProducer<String, String> producer(KafkaProxy proxy) {
        return new KafkaProducer<>(
                Map.of("bootstrap.servers", proxy.address()), new StringSerializer(), new StringSerializer());
    }
}
