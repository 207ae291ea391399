package dev.wirecord.junit.incidents;

import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.CommitFailedException;
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.RebalanceInProgressException;
import org.apache.kafka.common.errors.WakeupException;

/** An application that consumes orders on its own thread. An exception ends the thread. */
abstract class Service implements AutoCloseable, ConsumerRebalanceListener {

    final KafkaConsumer<String, String> consumer;
    private final Thread thread = new Thread(this::run);

    Service(String servers, Map<String, ?> config) {
        consumer = ApplicationClients.consumer(servers, config);
    }

    /** Handles a batch, which is not empty. */
    abstract void handle(ConsumerRecords<String, String> orders) throws InterruptedException;

    /** Releases the other resources, when the thread ends. */
    void release() {}

    final void start() {
        thread.setDaemon(true);
        thread.setUncaughtExceptionHandler((ended, error) -> {});
        thread.start();
    }

    private void run() {
        try (consumer) {
            consumer.subscribe(List.of("orders"), this);
            while (true) {
                ConsumerRecords<String, String> orders = consumer.poll(Duration.ofMillis(200));
                if (!orders.isEmpty()) {
                    handle(orders);
                }
            }
        } catch (WakeupException | InterruptedException expected) {
            // close() has ended the thread.
        } finally {
            release();
        }
    }

    /** Commits the position, and returns false if a rebalance has prevented that. */
    final boolean tryCommit() {
        try {
            consumer.commitSync();
            return true;
        } catch (CommitFailedException | RebalanceInProgressException e) {
            return false;
        }
    }

    @Override
    public void onPartitionsRevoked(Collection<TopicPartition> partitions) {}

    @Override
    public void onPartitionsAssigned(Collection<TopicPartition> partitions) {}

    @Override
    public final void close() {
        consumer.wakeup();
        try {
            thread.join(Duration.ofSeconds(40).toMillis());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        if (thread.isAlive()) {
            throw new IllegalStateException("The service has not stopped");
        }
    }
}
