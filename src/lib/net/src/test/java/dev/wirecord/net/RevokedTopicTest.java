package dev.wirecord.net;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.conversation.KafkaError;
import dev.wirecord.kafka.FetchRequest;
import dev.wirecord.kafka.ShareFetchRequest;
import dev.wirecord.net.clients.Await;
import dev.wirecord.net.filter.Filter;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A policy starts to deny a topic that is in a fetch session, whose requests no longer name it. */
@Tag("slow")
class RevokedTopicTest {
    private static final Duration POLL = Duration.ofMillis(20);

    private volatile boolean isRevoked;

    private final MockBroker kafka = MockBroker.builder()
            .filter(Filter.authorize((type, name, context) ->
                    isRevoked && name.equals("orders") ? KafkaError.TOPIC_AUTHORIZATION_FAILED : KafkaError.NONE))
            .start();

    @AfterEach
    void close() {
        kafka.close();
    }

    @Test
    void aConsumerGetsTheError() throws Exception {
        kafka.topic("orders").create(1);
        try (KafkaConsumer<String, String> consumer = new KafkaConsumer<>(
                Map.of("bootstrap.servers", kafka.address(), "fetch.max.wait.ms", 20),
                new StringDeserializer(),
                new StringDeserializer())) {
            consumer.assign(List.of(new TopicPartition("orders", 0)));

            revoke(
                    () -> consumer.poll(POLL).isEmpty(),
                    () -> kafka.exchanges().of(FetchRequest.class).stream()
                            .anyMatch(fetch -> fetch.request().sessionEpoch() > 1));
        }
    }

    @Test
    void aShareConsumerGetsTheError() throws Exception {
        kafka.topic("orders").create(1);
        try (KafkaShareConsumer<String, String> consumer = new KafkaShareConsumer<>(
                Map.of("bootstrap.servers", kafka.address(), "group.id", "g", "fetch.max.wait.ms", 20),
                new StringDeserializer(),
                new StringDeserializer())) {
            consumer.subscribe(List.of("orders"));

            revoke(
                    () -> consumer.poll(POLL).isEmpty(),
                    () -> kafka.exchanges().of(ShareFetchRequest.class).stream()
                            .anyMatch(fetch -> fetch.request().shareSessionEpoch() > 1));
        }
    }

    private void revoke(BooleanSupplier pollsNothing, BooleanSupplier isInSession) throws Exception {
        Await.until("the session has begun", () -> pollsNothing.getAsBoolean() && isInSession.getAsBoolean());

        isRevoked = true;
        kafka.topic("orders").add("secret");

        TopicAuthorizationException error = assertThrows(
                TopicAuthorizationException.class,
                () -> Await.until("the consumer fails", () -> {
                    assertTrue(pollsNothing.getAsBoolean());
                    return false;
                }));
        assertEquals(Set.of("orders"), error.unauthorizedTopics());
    }
}
