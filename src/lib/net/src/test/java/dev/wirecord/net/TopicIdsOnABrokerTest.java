package dev.wirecord.net;

import static dev.wirecord.net.TopicFilters.BY_NAME;
import static dev.wirecord.net.TopicFilters.rebuilding;
import static java.util.concurrent.TimeUnit.MINUTES;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.wirecord.conversation.KafkaError;
import dev.wirecord.kafka.FetchRequest;
import dev.wirecord.kafka.MetadataRequest;
import dev.wirecord.kafka.OffsetCommitRequest;
import dev.wirecord.kafka.OffsetFetchRequest;
import dev.wirecord.kafka.ProduceRequest;
import dev.wirecord.kafka.TxnOffsetCommitRequest;
import dev.wirecord.net.clients.Await;
import dev.wirecord.net.clients.ClientVersions;
import dev.wirecord.net.clients.Programs;
import dev.wirecord.net.clients.SharePrograms;
import dev.wirecord.net.filter.Filter;
import dev.wirecord.net.filter.RecordMapper;
import dev.wirecord.oracle.broker.SharedBroker;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Kafka's clients and a real broker do not notice filters that rebuild and rename topics, or lookups that fail. */
@Tag("slow")
class TopicIdsOnABrokerTest {

    private static final String PREFIX = "ids.";

    private final String broker = SharedBroker.get().bootstrapServers();

    @ParameterizedTest
    @ValueSource(strings = {"produce", "transactions", "classicGroup", "consumerGroup", "shareGroup"})
    void resultsAreThoseWithoutFilters(String program) throws Exception {
        Class<?> programs = program.equals("shareGroup") ? SharePrograms.class : Programs.class;
        String topic = "rebuilt-" + program;
        try (KafkaProxy gateway = gateway()) {
            assertEquals(
                    ClientVersions.run(programs, program, broker, topic),
                    ClientVersions.run(programs, program, gateway.address(), topic));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"classic", "consumer"})
    void aConsumerResumesAtItsCommittedOffset(String protocol) throws Exception {
        String name = "resumed-" + protocol;
        Map<String, Object> direct = Map.of("bootstrap.servers", broker);
        try (Admin admin = Admin.create(direct);
                var producer = new KafkaProducer<>(direct, new StringSerializer(), new StringSerializer())) {
            admin.createTopics(List.of(new NewTopic(PREFIX + name, 1, (short) 1)))
                    .all()
                    .get(1, MINUTES);
            Await.changes(admin);
            for (String value : List.of("a", "b", "c", "d")) {
                producer.send(new ProducerRecord<>(PREFIX + name, value)).get(1, MINUTES);
            }
            admin.alterConsumerGroupOffsets(
                            PREFIX + name, Map.of(new TopicPartition(PREFIX + name, 0), new OffsetAndMetadata(2)))
                    .all()
                    .get(1, MINUTES);
        }

        try (KafkaProxy gateway = gateway();
                var consumer = new KafkaConsumer<>(
                        Map.of("bootstrap.servers", gateway.address(), "group.id", name, "group.protocol", protocol),
                        new StringDeserializer(),
                        new StringDeserializer())) {
            consumer.subscribe(List.of(name));

            assertEquals(
                    List.of("c", "d"),
                    Await.records(consumer, 2).stream()
                            .map(ConsumerRecord::value)
                            .toList());
        }
    }

    private KafkaProxy gateway() {
        AtomicInteger lookups = new AtomicInteger();
        RecordMapper same = (topic, record, context) -> record;
        return KafkaProxy.builder(broker)
                .filter(Filter.authorize((type, name, context) -> KafkaError.NONE))
                .filter(rebuilding(ProduceRequest.class, BY_NAME))
                .filter(rebuilding(FetchRequest.class, BY_NAME))
                .filter(rebuilding(OffsetCommitRequest.class, BY_NAME))
                .filter(rebuilding(OffsetFetchRequest.class, BY_NAME))
                .filter(rebuilding(TxnOffsetCommitRequest.class, BY_NAME))
                .filter(Filter.records(_ -> true, same, same))
                .filter(TopicFilters.prefix(PREFIX))
                .filter(rebuilding(MetadataRequest.class, BY_NAME, topic -> topic))
                .filter(TopicFilters.failingLookups(() -> lookups.incrementAndGet() % 7 == 1))
                .start();
    }
}
