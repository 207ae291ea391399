package dev.wirecord.net;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.conversation.ApiKeys;
import dev.wirecord.conversation.KafkaError;
import dev.wirecord.kafka.FetchRequest;
import dev.wirecord.kafka.ShareFetchRequest;
import dev.wirecord.net.RecordVariant.UnmarkedRequest;
import dev.wirecord.net.clients.Await;
import dev.wirecord.oracle.broker.SharedBroker;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A rule for one topic reaches consumers whose fetch sessions began before it, on the mock and in front of a real broker. */
@Execution(ExecutionMode.CONCURRENT)
@Tag("slow")
class FetchSessionRulesTest {
    private static final Duration POLL = Duration.ofMillis(20);
    private static final StringDeserializer TEXT = new StringDeserializer();

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aConsumerGoesOnWithItsOtherTopicAndLosesNothing(boolean isReal) throws Exception {
        try (ScriptedBroker broker = start(isReal, "rule-fetch");
                KafkaConsumer<String, String> consumer = new KafkaConsumer<>(
                        Map.of(
                                "bootstrap.servers",
                                broker.address(),
                                "fetch.max.wait.ms",
                                20,
                                "auto.offset.reset",
                                "earliest"),
                        TEXT,
                        TEXT)) {
            consumer.assign(List.of(new TopicPartition("rule-fetch-a", 0), new TopicPartition("rule-fetch-b", 0)));

            failOneTopic(
                    broker,
                    "rule-fetch",
                    FetchRequest.class,
                    () -> consumer.poll(POLL),
                    () -> broker.exchanges().of(FetchRequest.class).stream()
                            .anyMatch(fetch -> fetch.request().sessionEpoch() > 0
                                    && fetch.request().topics().isEmpty()));
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aShareConsumerGoesOnWithItsOtherTopicAndLosesNothing(boolean isReal) throws Exception {
        try (ScriptedBroker broker = start(isReal, "rule-share");
                KafkaShareConsumer<String, String> consumer = new KafkaShareConsumer<>(
                        Map.of(
                                "bootstrap.servers",
                                broker.address(),
                                "fetch.max.wait.ms",
                                20,
                                "group.id",
                                "rule-share"),
                        TEXT,
                        TEXT)) {
            consumer.subscribe(List.of("rule-share-a", "rule-share-b"));

            failOneTopic(
                    broker,
                    "rule-share",
                    ShareFetchRequest.class,
                    () -> consumer.poll(POLL),
                    () -> broker.exchanges().of(ShareFetchRequest.class).stream()
                            .anyMatch(fetch -> fetch.request().shareSessionEpoch() > 0
                                    && fetch.request().topics().isEmpty()));
        }
    }

    @Test
    void shareSessionIsTrackedWithOwnRecords() throws Exception {
        CodecRegistry own = RecordVariant.UNMARKED.registry(ApiKeys.SHARE_FETCH);
        try (ScriptedBroker broker = prepare(MockBroker.builder().registry(own).start(), "rule-own");
                KafkaShareConsumer<String, String> consumer = new KafkaShareConsumer<>(
                        Map.of("bootstrap.servers", broker.address(), "fetch.max.wait.ms", 20, "group.id", "rule-own"),
                        TEXT,
                        TEXT)) {
            consumer.subscribe(List.of("rule-own-a", "rule-own-b"));

            failOneTopic(
                    broker,
                    "rule-own",
                    UnmarkedRequest.class,
                    () -> consumer.poll(POLL),
                    () -> broker.exchanges().of(UnmarkedRequest.class, Object.class).stream()
                            .anyMatch(fetch ->
                                    List.of().equals(fetch.request().values().get("Topics"))));
        }
    }

    private static ScriptedBroker start(boolean isReal, String name) throws Exception {
        return prepare(isReal ? KafkaProxy.to(SharedBroker.get().bootstrapServers()) : MockBroker.start(), name);
    }

    private static ScriptedBroker prepare(ScriptedBroker broker, String name) throws Exception {
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", broker.address()))) {
            admin.createTopics(
                            List.of(new NewTopic(name + "-a", 1, (short) 1), new NewTopic(name + "-b", 1, (short) 1)))
                    .all()
                    .get();
            AlterConfigOp earliest =
                    new AlterConfigOp(new ConfigEntry("share.auto.offset.reset", "earliest"), AlterConfigOp.OpType.SET);
            admin.incrementalAlterConfigs(
                            Map.of(new ConfigResource(ConfigResource.Type.GROUP, name), List.of(earliest)))
                    .all()
                    .get();
        }
        return broker;
    }

    private static void failOneTopic(
            ScriptedBroker broker,
            String name,
            Class<?> api,
            Supplier<ConsumerRecords<String, String>> consumer,
            BooleanSupplier isInSession)
            throws Exception {
        List<String> values = new ArrayList<>();
        Set<String> denied = new HashSet<>();
        Runnable poll = () -> {
            try {
                consumer.get().forEach(record -> {
                    // A second delivery would mean that the broker had acquired the record for a failed response.
                    assertEquals(1, record.deliveryCount().map(Short::intValue).orElse(1));
                    values.add(record.value());
                });
            } catch (TopicAuthorizationException e) {
                denied.addAll(e.unauthorizedTopics());
            }
        };
        try (KafkaProducer<String, String> producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", broker.address()), new StringSerializer(), new StringSerializer())) {
            producer.send(new ProducerRecord<>(name + "-a", "a1")).get();
            producer.send(new ProducerRecord<>(name + "-b", "b1")).get();
            pollUntil(poll, "both records", () -> values.size() == 2);
            broker.exchanges().clear();
            pollUntil(poll, "an incremental fetch", isInSession);
            values.clear();

            broker.on(api, Object.class).forTopic(name + "-a").fail(KafkaError.TOPIC_AUTHORIZATION_FAILED);
            pollUntil(poll, "the error", () -> !denied.isEmpty());
            producer.send(new ProducerRecord<>(name + "-a", "a2")).get();
            producer.send(new ProducerRecord<>(name + "-b", "b2")).get();
            pollUntil(poll, "the other topic's record", () -> !values.isEmpty());
            assertEquals(List.of("b2"), values);
            assertEquals(Set.of(name + "-a"), denied);

            broker.rules().reset();
            pollUntil(poll, "the recovered topic's record", () -> values.size() > 1);
            assertEquals(List.of("b2", "a2"), values);
        }
    }

    private static void pollUntil(Runnable poll, String what, BooleanSupplier condition) throws Exception {
        Await.until(what, () -> {
            poll.run();
            return condition.getAsBoolean();
        });
    }
}
