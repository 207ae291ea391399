package dev.wirecord.net.mock.group.share;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.wirecord.conversation.KafkaError;
import dev.wirecord.net.mock.group.ManualTimer;
import dev.wirecord.net.mock.group.consumer.ConsumerSettings;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The life of records in share groups, as KIP-932 describes it, without sockets and clocks. */
class SharePartitionTest {

    private static final byte ACCEPT = 1;
    private static final byte RELEASE = 2;
    private static final byte REJECT = 3;
    private static final byte RENEW = 4;

    private static final int MANY = Integer.MAX_VALUE;

    private static final ShareSettings SETTINGS = new ShareSettings(
            new ConsumerSettings(Duration.ofMillis(500), Duration.ofSeconds(45)),
            Duration.ofSeconds(30),
            5,
            5,
            Duration.ZERO,
            false,
            true);

    private final ManualTimer timer = new ManualTimer();
    private final SharePartition partition = new SharePartition(timer, () -> SETTINGS, 10);

    @Test
    void eachRecordGoesToOneMember() {
        assertEquals(List.of(new Acquired(10, 12, 1)), partition.acquire("one", 8, 12, MANY));
        assertEquals(13, partition.next());
        assertEquals(List.of(new Acquired(13, 14, 1)), partition.acquire("two", 10, 14, MANY));

        assertEquals(
                KafkaError.INVALID_RECORD_STATE,
                partition.acknowledge("one", List.of(new Acknowledgement(12, 13, List.of(ACCEPT)))));
        assertEquals(
                KafkaError.NONE, partition.acknowledge("one", List.of(new Acknowledgement(10, 12, List.of(ACCEPT)))));
        // Kafka ignores offsets before the start offset.
        assertEquals(
                KafkaError.NONE, partition.acknowledge("one", List.of(new Acknowledgement(10, 12, List.of(ACCEPT)))));
    }

    @Test
    void releasedRecordsComeAgain() {
        partition.acquire("one", 10, 12, MANY);

        partition.acknowledge("one", List.of(new Acknowledgement(10, 12, List.of(ACCEPT, RELEASE, REJECT))));

        assertEquals(11, partition.next());
        assertEquals(List.of(new Acquired(11, 11, 2), new Acquired(13, 13, 1)), partition.acquire("two", 10, 13, MANY));
    }

    @Test
    void recordsThatNobodyCanHandleAreGivenUp() {
        for (int delivery = 1; delivery <= 5; delivery++) {
            assertEquals(List.of(new Acquired(10, 10, delivery)), partition.acquire("one", 10, 10, MANY));
            partition.acknowledge("one", List.of(new Acknowledgement(10, 10, List.of(RELEASE))));
        }

        assertEquals(List.of(), partition.acquire("one", 10, 10, MANY));
        assertEquals(11, partition.next());
    }

    @Test
    void silentMembersLoseTheirRecords() throws Exception {
        partition.acquire("one", 10, 11, MANY);
        timer.pass(SETTINGS.recordLock().minusMillis(1));
        partition.acknowledge("one", List.of(new Acknowledgement(11, 11, List.of(RENEW))));
        timer.pass(Duration.ofMillis(1));

        assertEquals(List.of(new Acquired(10, 10, 2)), partition.acquire("two", 10, 11, MANY));
    }

    @Test
    void membersGetNoMoreThanTheyMay() {
        assertEquals(List.of(new Acquired(10, 11, 1)), partition.acquire("one", 10, 20, 2));
        assertEquals(List.of(new Acquired(12, 14, 1)), partition.acquire("two", 10, 20, MANY));
        assertEquals(List.of(), partition.acquire("two", 10, 20, MANY));

        partition.acknowledge("one", List.of(new Acknowledgement(10, 10, List.of(ACCEPT))));

        assertEquals(List.of(new Acquired(15, 15, 1)), partition.acquire("two", 10, 20, MANY));
    }

    @Test
    void aDeletedRecordStaysAcquiredUntilItsLockExpires() throws Exception {
        partition.acquire("one", 10, 14, MANY);
        partition.acknowledge("one", List.of(new Acknowledgement(11, 14, List.of(ACCEPT))));
        partition.forget(11);
        assertEquals(
                new SharedRecord(10, 1, DeliveryState.ACQUIRED),
                partition.records().get(0));

        timer.pass(SETTINGS.recordLock());
        partition.forget(11);

        assertEquals(15, partition.start());
        assertEquals(List.of(new Acquired(15, 19, 1)), partition.acquire("two", 11, 20, MANY));
    }

    @Test
    void testsSeeWhatBecameOfRecords() {
        partition.skip(10, 10);
        partition.acquire("one", 10, 14, MANY);
        partition.acknowledge("one", List.of(new Acknowledgement(11, 13, List.of(ACCEPT, REJECT, RELEASE))));

        assertEquals(
                List.of(
                        new SharedRecord(11, 1, DeliveryState.ACCEPTED),
                        new SharedRecord(12, 1, DeliveryState.REJECTED),
                        new SharedRecord(13, 1, DeliveryState.RELEASED),
                        new SharedRecord(14, 1, DeliveryState.ACQUIRED)),
                partition.records());
        assertEquals(13, partition.start());
    }
}
