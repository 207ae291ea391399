package dev.wirecord.junit;

import static dev.wirecord.junit.Clients.consumer;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.wirecord.net.MockBroker;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.apache.kafka.clients.consumer.CommitFailedException;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.errors.RebalanceInProgressException;
import org.apache.kafka.common.errors.WakeupException;

/** An application that consumes orders on its own thread, and commits each batch after handling it. */
final class Listener implements AutoCloseable {

    private final KafkaConsumer<String, String> client;
    private final Thread thread;

    Listener(MockBroker kafka, Consumer<String> handler) {
        client = consumer(kafka, "shop", Map.of());
        thread = new Thread(() -> listen(handler));
        thread.setDaemon(true);
        thread.start();
    }

    private void listen(Consumer<String> handler) {
        try (client) {
            client.subscribe(List.of("orders"));
            while (true) {
                var orders = client.poll(Duration.ofSeconds(1));
                orders.forEach(order -> handler.accept(order.value()));
                if (!orders.isEmpty()) {
                    commit();
                }
            }
        } catch (WakeupException expected) {
            // close() has asked the thread to end.
        }
    }

    private void commit() {
        try {
            client.commitSync();
        } catch (CommitFailedException | RebalanceInProgressException expected) {
            // The next poll rejoins the group, and gets the orders again.
        }
    }

    @Override
    public void close() {
        client.wakeup();
        try {
            thread.join(30_000);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        assertFalse(thread.isAlive(), "the listener has not stopped");
    }
}
