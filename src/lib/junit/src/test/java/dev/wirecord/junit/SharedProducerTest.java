package dev.wirecord.junit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import dev.wirecord.junit.Sweep.Status;
import dev.wirecord.junit.incidents.ApplicationClients;
import dev.wirecord.net.MockBroker;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.errors.NotEnoughReplicasException;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.TestInstance;

/** A producer that outlives the runs, as that of a Spring context does. */
@Tag("slow")
class SharedProducerTest {

    @TestInstance(TestInstance.Lifecycle.PER_CLASS)
    static class OneRetry {

        @AutoClose
        final MockBroker kafka = MockBroker.start();

        @AutoClose
        final KafkaProducer<String, String> producer =
                ApplicationClients.producer(kafka.address(), Map.of("retries", 1));

        @FaultSweep(strict = false, outageMillis = 30_000, quietMillis = 20)
        @OnlyFaults({"outage (NOT_ENOUGH_REPLICAS)", "retriable error"})
        void test(TestInfo run) throws InterruptedException {
            try {
                producer.send(new ProducerRecord<>("orders", "17")).get();
                assertEquals(1, kafka.topic("orders").records().size());
            } catch (ExecutionException e) {
                assertEquals("Produce #1: outage (NOT_ENOUGH_REPLICAS)", run.getDisplayName(), e::toString);
                assertInstanceOf(NotEnoughReplicasException.class, e.getCause());
            }
        }
    }

    @Test
    void theSequenceGapOfAFailedSendDoesNotReachTheNextRun() {
        Sweep sweep = Sweep.of(OneRetry.class);

        assertEquals(
                List.of(
                        "warm-up run",
                        "clean run",
                        "Produce #1: outage (NOT_ENOUGH_REPLICAS)",
                        "Produce #1: retriable error (NOT_ENOUGH_REPLICAS)",
                        "Produce #1: retriable error after handling (NOT_ENOUGH_REPLICAS_AFTER_APPEND)"),
                sweep.names(Status.SUCCESSFUL),
                sweep::toString);
    }
}
