package dev.wirecord.junit;

import static dev.wirecord.junit.Clients.listGroups;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.wirecord.conversation.KafkaError;
import dev.wirecord.kafka.ListGroupsRequest;
import dev.wirecord.net.MockBroker;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** The methods that {@link FaultSweepTest} sweeps, one at a time. */
final class SweptMethods {

    static final AtomicInteger ACTIVE = new AtomicInteger();
    static volatile CountDownLatch bothFaultRuns = new CountDownLatch(0);

    @FaultSweep
    void needsSecondResponse(MockBroker kafka) {
        listGroups(kafka, "Stable");
        assertTrue(listGroups(kafka, "Empty"), "no response");
    }

    @FaultSweep
    void neverRunAsAWhole(MockBroker kafka) {}

    @FaultSweep
    void alwaysFails(MockBroker kafka) {
        listGroups(kafka);
        fail("broken");
    }

    @FaultSweep
    void sendsNothing(MockBroker kafka) {}

    @FaultSweep(maxRuns = 0)
    void noRuns(MockBroker kafka) {}

    @FaultSweep(outageMillis = -1)
    void negativeOutage(MockBroker kafka) {}

    @FaultSweep
    void sendsLessLater(MockBroker kafka, TestInfo run) {
        listGroups(kafka, "Stable");
        if (run.getDisplayName().equals(FaultSweepTest.CLEAN)) {
            listGroups(kafka, "Empty");
        }
    }

    @FaultSweep
    void flaky(MockBroker kafka, TestInfo run) {
        assertEquals(FaultSweepTest.CLEAN, run.getDisplayName());
        listGroups(kafka);
    }

    @FaultSweep
    void ownRule(MockBroker kafka) {
        kafka.on(ListGroupsRequest.class).onCall(1).fail(KafkaError.COORDINATOR_LOAD_IN_PROGRESS);
        listGroups(kafka, "Stable");
        listGroups(kafka, "Empty");
        kafka.verify();
    }

    @FaultSweep
    void requestAfterVerify(MockBroker kafka) {
        try {
            listGroups(kafka, "Stable");
            kafka.verify();
        } finally {
            listGroups(kafka, "Empty");
        }
    }

    @FaultSweep
    void ownRuleNotReached(MockBroker kafka) {
        kafka.on(ListGroupsRequest.class).onCall(2).fail(KafkaError.COORDINATOR_LOAD_IN_PROGRESS);
        if (listGroups(kafka)) {
            listGroups(kafka);
        }
        kafka.verify();
    }

    @FaultSweep
    void ownRuleLikeTheFaultNotReached(MockBroker kafka) {
        kafka.on(ListGroupsRequest.class)
                .where(request -> request.statesFilter().contains("Empty"))
                .onCall(1)
                .fail(KafkaError.COORDINATOR_LOAD_IN_PROGRESS);
        if (listGroups(kafka, "Stable")) {
            listGroups(kafka, "Empty");
        }
        kafka.verify();
    }

    @FaultSweep
    @Timeout(3)
    void hangs(MockBroker kafka) throws InterruptedException {
        if (!listGroups(kafka, "Stable")) {
            new CountDownLatch(1).await();
        }
        listGroups(kafka, "Empty");
    }

    @FaultSweep(maxRuns = 2, outageMillis = 50)
    void capped(MockBroker kafka) throws InterruptedException {
        kafka.topic("orders").create(1);
        try (KafkaProducer<String, String> producer = Clients.producer(kafka, Map.of())) {
            Clients.send(producer, "orders", "17");
        }
    }

    @FaultSweep(outageMillis = 1)
    void stopsAFollower(MockBroker kafka, TestInfo run) throws InterruptedException {
        assumeTrue(Set.of(FaultSweepTest.CLEAN, FaultSweepTest.LEADER_MOVE).contains(run.getDisplayName()));
        kafka.topic("orders").create(1).moveLeader(0, 1);
        try (KafkaProducer<String, String> producer =
                Clients.producer(kafka, Map.of("request.timeout.ms", 9000, "delivery.timeout.ms", 10_000))) {
            assertTrue(Clients.send(producer, "orders", "17"));
            kafka.stopBroker(2);
            assertTrue(Clients.send(producer, "orders", "18"));
        }
        assertEquals(
                run.getDisplayName().equals(FaultSweepTest.CLEAN) ? 1 : 3,
                kafka.topic("orders").leader(0));
    }

    @FaultSweep
    void sequential(MockBroker kafka) {
        assertEquals(1, ACTIVE.incrementAndGet());
        for (String state : List.of("Stable", "Empty", "Dead", "Assigning", "Reconciling")) {
            listGroups(kafka, state);
        }
        assertEquals(0, ACTIVE.decrementAndGet());
    }

    @FaultSweep
    @Execution(ExecutionMode.CONCURRENT)
    void concurrent(MockBroker kafka, TestInfo run) throws InterruptedException {
        if (!run.getDisplayName().equals(FaultSweepTest.CLEAN)) {
            bothFaultRuns.countDown();
            assertTrue(bothFaultRuns.await(30, TimeUnit.SECONDS));
        }
        needsSecondResponse(kafka);
    }
}
