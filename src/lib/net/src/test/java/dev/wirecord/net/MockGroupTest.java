package dev.wirecord.net;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import org.apache.kafka.clients.consumer.CommitFailedException;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MockGroupTest {

    private static final Duration LIMIT = Duration.ofSeconds(60);

    @ParameterizedTest
    @ValueSource(strings = {"classic", "consumer"})
    @Tag("slow")
    void anExpelledMemberReadsItsBatchAgain(String protocol) {
        try (MockBroker kafka = MockBroker.builder().brokers(3).start();
                KafkaConsumer<String, String> consumer = consumer(kafka, protocol)) {
            MockGroup shop = kafka.group("shop");
            assertEquals(List.of(), shop.members());
            kafka.topic("orders").add("17", "two apples");
            consumer.subscribe(List.of("orders"));
            assertEquals(1, consumer.poll(LIMIT).count());
            assertEquals(List.of("till"), shop.members());

            shop.expel("till");

            assertEquals(List.of(), shop.members());
            assertThrows(IllegalArgumentException.class, () -> shop.expel("till"));
            assertThrows(CommitFailedException.class, consumer::commitSync);
            assertEquals(OptionalLong.empty(), shop.committed("orders", 0));
            assertEquals(1, consumer.poll(LIMIT).count());
            consumer.commitSync();
            assertEquals(OptionalLong.of(1), shop.committed("orders", 0));
        }
    }

    /** Tests share a mock, and an application that goes on from one to the next. */
    @ParameterizedTest
    @ValueSource(strings = {"classic", "consumer"})
    @Tag("slow")
    void membersGoOnAfterAReset(String protocol) {
        try (MockBroker kafka = MockBroker.start();
                KafkaConsumer<String, String> consumer = consumer(kafka, protocol)) {
            consumer.subscribe(List.of("orders"));
            for (String order : List.of("two apples", "three pears")) {
                kafka.topic("orders").add("17", order);
                ConsumerRecords<String, String> records = consumer.poll(LIMIT);
                assertEquals(order, records.iterator().next().value());
                kafka.reset();
            }
            assertThrows(CommitFailedException.class, consumer::commitSync);
        }
    }

    @Test
    void membersOfShareGroupsGoOnAfterAReset() {
        try (MockBroker kafka = MockBroker.start();
                KafkaShareConsumer<String, String> consumer = shareConsumer(kafka, "till")) {
            consumer.subscribe(List.of("orders"));
            for (String order : List.of("two apples", "three pears")) {
                kafka.group("shop").configure(Map.of("share.auto.offset.reset", "earliest"));
                kafka.topic("orders").add("17", order);
                assertEquals(order, consumer.poll(LIMIT).iterator().next().value());
                kafka.reset();
            }
        }
    }

    private static KafkaConsumer<String, String> consumer(MockBroker kafka, String protocol) {
        return new KafkaConsumer<>(
                Map.of(
                        "bootstrap.servers",
                        kafka.address(),
                        "group.id",
                        "shop",
                        "client.id",
                        "till",
                        "group.protocol",
                        protocol,
                        "auto.offset.reset",
                        "earliest",
                        "enable.auto.commit",
                        false),
                new StringDeserializer(),
                new StringDeserializer());
    }

    @Test
    void anotherMemberGetsWhatAnExpelledOneHad() {
        try (MockBroker kafka = MockBroker.start();
                KafkaShareConsumer<String, String> first = shareConsumer(kafka, "first");
                KafkaShareConsumer<String, String> second = shareConsumer(kafka, "second")) {
            MockGroup shop = kafka.group("shop").configure(Map.of("share.auto.offset.reset", "earliest"));
            kafka.topic("orders").add("17", "two apples");
            first.subscribe(List.of("orders"));
            assertEquals(1, first.poll(LIMIT).count());
            assertEquals("[0@0 ACQUIRED after 1]", shop.deliveries("orders").toString());

            shop.expel("first");

            assertEquals("[0@0 RELEASED after 1]", shop.deliveries("orders").toString());
            second.subscribe(List.of("orders"));
            assertEquals(1, second.poll(LIMIT).count());
            second.commitAsync();
            assertEquals(
                    "[0@0 ACCEPTED after 2]",
                    shop.awaitAccepted("orders", 1, LIMIT).toString());
            assertThrows(
                    IllegalArgumentException.class, () -> shop.configure(Map.of("share.auto.offset.reset", "soon")));
        }
    }

    private static KafkaShareConsumer<String, String> shareConsumer(MockBroker kafka, String client) {
        return new KafkaShareConsumer<>(
                Map.of("bootstrap.servers", kafka.address(), "group.id", "shop", "client.id", client),
                new StringDeserializer(),
                new StringDeserializer());
    }
}
