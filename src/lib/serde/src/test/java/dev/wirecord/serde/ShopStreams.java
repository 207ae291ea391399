package dev.wirecord.serde;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.Properties;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.utils.Bytes;
import org.apache.kafka.streams.CloseOptions;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.Topology;
import org.apache.kafka.streams.errors.LogAndContinueExceptionHandler;
import org.apache.kafka.streams.errors.StreamsUncaughtExceptionHandler.StreamThreadExceptionResponse;
import org.apache.kafka.streams.kstream.Consumed;
import org.apache.kafka.streams.kstream.Grouped;
import org.apache.kafka.streams.kstream.KGroupedStream;
import org.apache.kafka.streams.kstream.KTable;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.kstream.Produced;
import org.apache.kafka.streams.state.KeyValueStore;

/** An instance of a Kafka Streams application with a table of orders, two aggregations and a foreign-key join. */
final class ShopStreams implements AutoCloseable {

    static final String GROUP = "shop-streams";
    static final String TABLE = GROUP + "-table-changelog";
    static final String TOTALS = GROUP + "-totals-changelog";
    static final String LARGEST = GROUP + "-largest-changelog";

    final AtomicInteger aggregated = new AtomicInteger();
    final AtomicInteger joined = new AtomicInteger();

    private final AtomicReference<Throwable> failure = new AtomicReference<>();
    private final KafkaStreams streams;

    ShopStreams(String bootstrapServers, Class<?> orderType, Path stateDirectory) {
        Properties configs = new Properties();
        configs.put("bootstrap.servers", bootstrapServers);
        configs.put("application.id", GROUP);
        configs.put("state.dir", stateDirectory.toString());
        configs.put("deserialization.exception.handler", LogAndContinueExceptionHandler.class);
        // These only shorten the test.
        configs.put("statestore.cache.max.bytes", 0);
        configs.put("commit.interval.ms", 100);
        configs.put("poll.ms", 20);
        configs.put("linger.ms", 5);
        configs.put("fetch.max.wait.ms", 50);
        configs.put("heartbeat.interval.ms", 200);
        streams = new KafkaStreams(topology(WirecordSerde.of(orderType)), configs);
        streams.setUncaughtExceptionHandler(error -> {
            failure.set(error);
            return StreamThreadExceptionResponse.SHUTDOWN_CLIENT;
        });
        streams.start();
    }

    private <T> Topology topology(Serde<T> serde) {
        Serde<String> text = Serdes.String();
        StreamsBuilder builder = new StreamsBuilder();
        KTable<String, T> orders =
                builder.table(ShopTopics.ORDERS, Consumed.with(text, serde), Materialized.as("table"));
        KTable<String, String> addresses = builder.table(ShopTopics.ADDRESSES, Consumed.with(text, text));

        orders.join(addresses, (T order) -> customer(order), (order, address) -> {
                    joined.incrementAndGet();
                    return quantity(order) + " to " + address;
                })
                .toStream()
                .to(ShopTopics.JOINED, Produced.with(text, text));

        KGroupedStream<String, T> byCustomer =
                orders.toStream().groupBy((id, order) -> customer(order), Grouped.with("by-customer", text, serde));
        byCustomer.reduce((a, b) -> quantity(a) > quantity(b) ? a : b, Materialized.as("largest"));
        byCustomer.aggregate(
                () -> 0,
                (customer, order, total) -> {
                    aggregated.incrementAndGet();
                    return total + quantity(order);
                },
                Materialized.<String, Integer, KeyValueStore<Bytes, byte[]>>as("totals")
                        .withValueSerde(Serdes.Integer()));
        return builder.build();
    }

    private static String customer(Object order) {
        return (String) Generation.get(order, "customer");
    }

    private static int quantity(Object order) {
        return (int) Generation.get(order, "quantity");
    }

    /** Returns the number of partitions of orders that this instance processes, or 0 during a rebalance. */
    long assignedPartitions() {
        requireAlive();
        if (streams.state() != KafkaStreams.State.RUNNING) {
            return 0;
        }
        return streams.metadataForLocalThreads().stream()
                .flatMap(thread -> thread.activeTasks().stream())
                .flatMap(task -> task.topicPartitions().stream())
                .filter(partition -> partition.topic().equals(ShopTopics.ORDERS))
                .count();
    }

    void requireAlive() {
        if (failure.get() != null) {
            throw new IllegalStateException("the Streams application has stopped", failure.get());
        }
    }

    @Override
    public void close() {
        assertTrue(
                streams.close(CloseOptions.timeout(Topics.TIMEOUT)
                        .withGroupMembershipOperation(CloseOptions.GroupMembershipOperation.LEAVE_GROUP)),
                "timed out closing the Streams application");
    }
}
