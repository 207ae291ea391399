package dev.wirecord.serde;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.Deserializer;
import org.apache.kafka.common.serialization.StringDeserializer;

/** Creates the topics of {@link UpgradeTest}, and observes what the applications write and commit. */
final class ShopTopics implements AutoCloseable {

    static final int PARTITIONS = 2;
    static final String ORDERS = "shop-orders";
    static final String ADDRESSES = "shop-addresses";
    static final String JOINED = "shop-joined";
    static final String FORWARDED = "shop-forwarded";
    static final String DEAD_LETTERS = ORDERS + "-dlt";

    private final Admin admin;
    private final Consumer<String, byte[]> consumer;
    private final List<ConsumerRecord<String, byte[]>> received = new ArrayList<>();

    ShopTopics(String bootstrapServers) throws Exception {
        admin = Admin.create(Map.of("bootstrap.servers", bootstrapServers));
        admin.createTopics(Stream.of(ORDERS, ADDRESSES, JOINED, FORWARDED, DEAD_LETTERS)
                        .map(name -> new NewTopic(name, PARTITIONS, (short) 1))
                        .toList())
                .all()
                .get(Topics.TIMEOUT.toSeconds(), TimeUnit.SECONDS);
        consumer = new KafkaConsumer<>(
                Map.of(
                        "bootstrap.servers",
                        bootstrapServers,
                        "auto.offset.reset",
                        "earliest",
                        "allow.auto.create.topics",
                        false,
                        "fetch.max.wait.ms",
                        50),
                new StringDeserializer(),
                new ByteArrayDeserializer());
        consumer.assign(
                Stream.of(JOINED, FORWARDED, DEAD_LETTERS, ShopStreams.TABLE, ShopStreams.TOTALS, ShopStreams.LARGEST)
                        .flatMap(ShopTopics::partitions)
                        .toList());
    }

    /** Fetches new records, and waits briefly if there are none. */
    void poll() {
        consumer.poll(Duration.ofMillis(50)).forEach(received::add);
    }

    /** Returns the latest value of each key. */
    <V> Map<String, V> table(String topic, Deserializer<V> deserializer) {
        Map<String, V> table = new TreeMap<>();
        records(topic).forEach(record -> table.put(record.key(), deserializer.deserialize(topic, record.value())));
        return table;
    }

    /** Returns every distinct record, as {@link #describe} formats it. */
    Set<String> contents(String topic) {
        return new TreeSet<>(records(topic)
                .map(record -> describe(record.key(), record.value()))
                .toList());
    }

    static String describe(String key, byte[] value) {
        return key + " " + HexFormat.of().formatHex(value);
    }

    /** Returns the number of records beyond the group's committed offsets, in orders and in its other input topics. */
    long lag(String group) throws Exception {
        Map<TopicPartition, OffsetAndMetadata> committed = new HashMap<>(admin.listConsumerGroupOffsets(group)
                .partitionsToOffsetAndMetadata()
                .get(Topics.TIMEOUT.toSeconds(), TimeUnit.SECONDS));
        partitions(ORDERS).forEach(partition -> committed.putIfAbsent(partition, new OffsetAndMetadata(0)));
        return consumer.endOffsets(committed.keySet(), Topics.TIMEOUT).entrySet().stream()
                .mapToLong(end -> end.getValue() - committed.get(end.getKey()).offset())
                .sum();
    }

    private Stream<ConsumerRecord<String, byte[]>> records(String topic) {
        return received.stream().filter(record -> record.topic().equals(topic));
    }

    private static Stream<TopicPartition> partitions(String topic) {
        return IntStream.range(0, PARTITIONS).mapToObj(partition -> new TopicPartition(topic, partition));
    }

    @Override
    public void close() {
        consumer.close();
        admin.close(Topics.TIMEOUT);
    }
}
