package dev.wirecord.junit;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.kafka.ProduceRequest;
import dev.wirecord.net.internal.probe.MockObserver;
import dev.wirecord.net.internal.probe.MockProbe;
import dev.wirecord.net.internal.probe.ObservedGroup;
import dev.wirecord.net.internal.probe.TopicPartition;
import dev.wirecord.net.rule.Rules;
import dev.wirecord.record.Record;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class ClientActivityTest {

    /** A mock whose log grows whenever it is looked at. */
    private static final class BusyProbe implements MockProbe {

        private long written;

        @Override
        public long writtenRecords() {
            return written++;
        }

        @Override
        public boolean hasConnections() {
            return true;
        }

        @Override
        public void attach(MockObserver observer) {}

        @Override
        public Rules faults() {
            return new Rules();
        }

        @Override
        public void detach() {}

        @Override
        public Optional<String> topicName(UUID id) {
            return Optional.empty();
        }

        @Override
        public List<Integer> inSyncFollowers(String topic, int partition) {
            return List.of();
        }

        @Override
        public Map<TopicPartition, Long> endOffsets() {
            return Map.of();
        }

        @Override
        public List<Record> committedRecords(TopicPartition partition, long offset) {
            return List.of();
        }

        @Override
        public Set<Object> waitingFetches() {
            return Set.of();
        }

        @Override
        public List<ObservedGroup> groups() {
            return List.of();
        }

        @Override
        public Optional<JoinedMember> joinGroup(String groupId, Set<TopicPartition> partitions) {
            return Optional.empty();
        }

        @Override
        public void commit(String groupId, TopicPartition partition, long offset) {}

        @Override
        public void allowSequence(TopicPartition partition, long producerId, short epoch, int sequence) {}

        @Override
        public void commitIfAbsent(String groupId, TopicPartition partition, long offset) {}
    }

    @Test
    void anInterruptEndsTheWaitAndStaysSet() {
        ClientActivity activity = new ClientActivity(new BusyProbe(), Duration.ofHours(1), Baseline.UNKNOWN);

        Thread.currentThread().interrupt();

        assertFalse(activity.awaitQuiet(activity.maxWait()));
        assertTrue(Thread.interrupted());
    }

    @Test
    @Timeout(60)
    void clientsThatNeverPauseEndTheWaitAtItsLimit() {
        ClientActivity activity = new ClientActivity(new BusyProbe(), Duration.ofMillis(20), Baseline.UNKNOWN);
        assertFalse(activity.awaitQuiet(activity.maxWait()));

        long start = System.nanoTime();
        activity.onFault(ProduceRequest.class);
        assertFalse(activity.awaitQuiet(Duration.ZERO));

        assertTrue(System.nanoTime() - start >= activity.maxWait().toNanos(), "a reaction extends the limit");
    }
}
