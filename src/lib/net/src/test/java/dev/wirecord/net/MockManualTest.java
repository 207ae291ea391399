package dev.wirecord.net;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.wirecord.codec.Api;
import dev.wirecord.conversation.KafkaError;
import dev.wirecord.kafka.ApiVersionsRequestBuilder;
import dev.wirecord.kafka.ApiVersionsResponse;
import dev.wirecord.kafka.ProduceRequest;
import dev.wirecord.net.sasl.SaslUsers;
import dev.wirecord.schema.Versions;
import dev.wirecord.support.Page;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Properties;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.CommitFailedException;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Typical tests on the mock, and the manual's table of its APIs. */
class MockManualTest {

    @Test
    void storesAProducedRecord() throws Exception {
        try (MockBroker kafka = MockBroker.start()) {
            Map<String, Object> configs = Map.of("bootstrap.servers", kafka.address());
            try (KafkaProducer<String, String> producer =
                    new KafkaProducer<>(configs, new StringSerializer(), new StringSerializer())) {
                producer.send(new ProducerRecord<>("orders", "17", "two apples"))
                        .get();
            }

            assertEquals("two apples", kafka.topic("orders").records().get(0).value());
        }
    }

    @AutoClose
    static final MockBroker kafka = MockBroker.builder().brokers(3).start();

    @AfterEach
    void clear() {
        kafka.clear();
    }

    @Test
    void aRecordIsThereOnceAfterANewLeader() throws Exception {
        kafka.on(ProduceRequest.class).onCall(1).fail(KafkaError.NOT_LEADER_OR_FOLLOWER);

        Map<String, Object> configs = Map.of("bootstrap.servers", kafka.address());
        try (KafkaProducer<String, String> producer =
                new KafkaProducer<>(configs, new StringSerializer(), new StringSerializer())) {
            producer.send(new ProducerRecord<>("orders", "17", "two apples")).get();
        }

        List<MockRecord> records = kafka.topic("orders").records();
        assertEquals(1, records.size());
        assertEquals("17", records.get(0).key());
        assertEquals("two apples", records.get(0).value());
        kafka.verify();
    }

    @Test
    void aBatchIsReadAgainAfterARebalance() {
        kafka.topic("orders").produce("17", "two apples");

        Properties configs = new Properties();
        configs.put("bootstrap.servers", kafka.address());
        configs.put("group.id", "shop");
        configs.put("client.id", "till");
        configs.put("auto.offset.reset", "earliest");
        configs.put("enable.auto.commit", false);
        try (KafkaConsumer<String, String> consumer =
                new KafkaConsumer<>(configs, new StringDeserializer(), new StringDeserializer())) {
            consumer.subscribe(List.of("orders"));
            assertEquals(1, consumer.poll(Duration.ofSeconds(10)).count());
            kafka.group("shop").expel("till");
            assertThrows(CommitFailedException.class, consumer::commitSync);

            assertEquals(1, consumer.poll(Duration.ofSeconds(10)).count());
            consumer.commitSync();
        }
        long offset = kafka.topic("orders").records().get(0).offset();
        assertEquals(OptionalLong.of(offset + 1), kafka.group("shop").committed("orders", 0));
    }

    @Test
    @Tag("slow")
    void aRecordThatFailedIsThereAllTheSame() {
        kafka.on(ProduceRequest.class).forTopic("orders").failAfterHandling(KafkaError.REQUEST_TIMED_OUT);

        Map<String, Object> configs =
                Map.of("bootstrap.servers", kafka.address(), "request.timeout.ms", 4000, "delivery.timeout.ms", 5000);
        try (KafkaProducer<String, String> producer =
                new KafkaProducer<>(configs, new StringSerializer(), new StringSerializer())) {
            Future<RecordMetadata> sent = producer.send(new ProducerRecord<>("orders", "17", "two apples"));
            assertInstanceOf(
                    TimeoutException.class,
                    assertThrows(ExecutionException.class, sent::get).getCause());
        }

        assertEquals(1, kafka.topic("orders").await(1, Duration.ofSeconds(10)).size());
    }

    @Test
    void aRecordThatFailsIsTriedAgain() {
        kafka.topic("orders").produce("17", "two apples");
        kafka.group("workers").configure(Map.of("share.auto.offset.reset", "earliest"));

        Properties configs = new Properties();
        configs.put("bootstrap.servers", kafka.address());
        configs.put("group.id", "workers");
        configs.put("share.acknowledgement.mode", "explicit");
        try (KafkaShareConsumer<String, String> consumer =
                new KafkaShareConsumer<>(configs, new StringDeserializer(), new StringDeserializer())) {
            consumer.subscribe(List.of("orders"));
            for (AcknowledgeType type : List.of(AcknowledgeType.RELEASE, AcknowledgeType.ACCEPT)) {
                consumer.poll(Duration.ofSeconds(10)).forEach(record -> consumer.acknowledge(record, type));
                consumer.commitSync();
            }
        }
        MockDelivery delivery = kafka.group("workers").deliveries("orders").get(0);
        assertEquals(MockDelivery.State.ACCEPTED, delivery.state());
        assertEquals(2, delivery.count());
    }

    @Test
    void theManualListsTheOfferedApis() throws IOException {
        String table =
                Page.read("reference/mock.md").section("Implemented APIs").text();
        Set<String> listed = Pattern.compile("(?<=[|,] )[A-Z]\\w+ \\d+(-\\d+)?(?=,| \\|)")
                .matcher(table)
                .results()
                .map(MatchResult::group)
                .collect(Collectors.toCollection(TreeSet::new));

        Set<String> offered = new TreeSet<>();
        try (MockBroker mock = MockBroker.builder()
                        .sasl(SaslUsers.of(Map.of("a", "b")))
                        .start();
                RawClient client = new RawClient(mock.address())) {
            client.add(0, new ApiVersionsRequestBuilder().build()).send();
            for (ApiVersionsResponse.ApiVersion api :
                    client.read(0, ApiVersionsResponse.class).apiKeys()) {
                Api known = RawClient.REGISTRY.api(api.apiKey()).orElseThrow();
                offered.add(known.name() + " "
                        + Versions.range(api.minVersion(), api.maxVersion())
                                .intersect(known.request().orElseThrow().versions()));
            }
        }

        assertEquals(offered, listed);
    }
}
