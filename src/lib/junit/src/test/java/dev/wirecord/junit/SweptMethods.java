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

    static boolean isClean(TestInfo run) {
        return Set.of(FaultSweepTest.WARM_UP, FaultSweepTest.CLEAN).contains(run.getDisplayName());
    }

    @QuickSweep
    void needsSecondResponse(MockBroker kafka) {
        listGroups(kafka, "Stable");
        assertTrue(listGroups(kafka, "Empty"), "no response");
    }

    @QuickSweep
    void neverRunAsAWhole(MockBroker kafka) {}

    @QuickSweep
    void alwaysFails(MockBroker kafka) {
        listGroups(kafka);
        fail("broken");
    }

    @QuickSweep
    void sendsNothing(MockBroker kafka) {}

    @FaultSweep(maxRuns = 0)
    void noRuns(MockBroker kafka) {}

    @FaultSweep(outageMillis = -1)
    void negativeOutage(MockBroker kafka) {}

    @FaultSweep(quietMillis = 0)
    void noQuietPeriod(MockBroker kafka) {}

    @QuickSweep
    void sendsMoreWhenCold(MockBroker kafka, TestInfo run) {
        listGroups(kafka, "Stable");
        if (run.getDisplayName().equals(FaultSweepTest.WARM_UP)) {
            listGroups(kafka, "Empty");
        }
    }

    @QuickSweep
    void failsWhenWarm(MockBroker kafka, TestInfo run) {
        listGroups(kafka);
        assertEquals(FaultSweepTest.WARM_UP, run.getDisplayName());
    }

    @QuickSweep
    void sendsNothingLater(MockBroker kafka, TestInfo run) {
        if (isClean(run)) {
            listGroups(kafka);
        }
    }

    @QuickSweep
    void selectsRunsByName(MockBroker kafka, TestInfo run) {
        assumeTrue(Set.of(FaultSweepTest.CLEAN, FaultSweepTest.SECOND).contains(run.getDisplayName()));
        needsSecondResponse(kafka);
    }

    @QuickSweep
    void removesAllRules(MockBroker kafka) {
        kafka.clear();
        kafka.reset();
        kafka.rules().reset();
        needsSecondResponse(kafka);
    }

    @QuickSweep
    void sendsLessLater(MockBroker kafka, TestInfo run) {
        listGroups(kafka, "Stable");
        if (isClean(run)) {
            listGroups(kafka, "Empty");
        }
    }

    @QuickSweep
    void flaky(MockBroker kafka, TestInfo run) {
        assertTrue(isClean(run));
        listGroups(kafka);
    }

    @QuickSweep
    void ownRule(MockBroker kafka) {
        kafka.on(ListGroupsRequest.class).onCall(1).fail(KafkaError.COORDINATOR_LOAD_IN_PROGRESS);
        listGroups(kafka, "Stable");
        listGroups(kafka, "Empty");
        kafka.verify();
    }

    @QuickSweep
    void requestAfterVerify(MockBroker kafka) {
        try {
            listGroups(kafka, "Stable");
            kafka.verify();
        } finally {
            listGroups(kafka, "Empty");
        }
    }

    @QuickSweep
    void ownRuleNotReached(MockBroker kafka) {
        kafka.on(ListGroupsRequest.class).onCall(2).fail(KafkaError.COORDINATOR_LOAD_IN_PROGRESS);
        if (listGroups(kafka)) {
            listGroups(kafka);
        }
        kafka.verify();
    }

    @QuickSweep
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

    @QuickSweep
    @Timeout(3)
    void hangs(MockBroker kafka) throws InterruptedException {
        if (!listGroups(kafka, "Stable")) {
            new CountDownLatch(1).await();
        }
        listGroups(kafka, "Empty");
    }

    @FaultSweep(strict = false, maxRuns = 2, outageMillis = 50, quietMillis = 1)
    void capped(MockBroker kafka) throws InterruptedException {
        kafka.topic("orders").create(1);
        try (KafkaProducer<String, String> producer = Clients.producer(kafka, Map.of())) {
            Clients.send(producer, "orders", "17");
        }
    }

    @FaultSweep(strict = false, outageMillis = 1, quietMillis = 1)
    void stopsAFollower(MockBroker kafka, TestInfo run) throws InterruptedException {
        assumeTrue(isClean(run) || run.getDisplayName().equals(FaultSweepTest.LEADER_MOVE));
        kafka.topic("orders").create(1).moveLeader(0, 1);
        try (KafkaProducer<String, String> producer =
                Clients.producer(kafka, Map.of("request.timeout.ms", 9000, "delivery.timeout.ms", 10_000))) {
            assertTrue(Clients.send(producer, "orders", "17"));
            kafka.stopBroker(2);
            assertTrue(Clients.send(producer, "orders", "18"));
        }
        assertEquals(isClean(run) ? 1 : 3, kafka.topic("orders").leader(0));
    }

    @QuickSweep
    void sequential(MockBroker kafka) {
        assertEquals(1, ACTIVE.incrementAndGet());
        for (String state : List.of("Stable", "Empty", "Dead", "Assigning", "Reconciling")) {
            listGroups(kafka, state);
        }
        assertEquals(0, ACTIVE.decrementAndGet());
    }

    @QuickSweep
    @Execution(ExecutionMode.CONCURRENT)
    void concurrent(MockBroker kafka, TestInfo run) throws InterruptedException {
        if (!isClean(run)) {
            bothFaultRuns.countDown();
            assertTrue(bothFaultRuns.await(30, TimeUnit.SECONDS));
        }
        needsSecondResponse(kafka);
    }
}
