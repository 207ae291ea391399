package dev.wirecord.net.clients;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.wirecord.net.MockBroker;
import java.time.Duration;
import java.util.Collections;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.apache.kafka.clients.admin.Admin;
import org.junit.jupiter.api.Test;

class AwaitTest {

    @Test
    void failsAtTheDeadline() {
        AssertionError timeout =
                assertThrows(AssertionError.class, () -> Await.until("a leader", Duration.ofMillis(10), () -> false));

        assertEquals("Timed out after PT0.01S waiting for a leader", timeout.getMessage());
    }

    @Test
    void concurrentTestsCanWaitForChangesOfOneBroker() throws Exception {
        ExecutorService threads = Executors.newFixedThreadPool(4);
        try (MockBroker kafka = MockBroker.start();
                Admin admin = Admin.create(Map.of("bootstrap.servers", kafka.address()))) {
            Callable<Void> wait = () -> {
                Await.changes(admin);
                return null;
            };

            for (Future<Void> result : threads.invokeAll(Collections.nCopies(20, wait))) {
                assertDoesNotThrow(() -> result.get());
            }
        } finally {
            threads.shutdownNow();
        }
    }
}
