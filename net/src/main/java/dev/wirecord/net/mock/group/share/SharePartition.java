package dev.wirecord.net.mock.group.share;

import dev.wirecord.conversation.KafkaError;
import dev.wirecord.net.mock.group.Alarm;
import dev.wirecord.net.mock.group.Timer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Which records of a partition members of a share group have, and which are done. */
public final class SharePartition {

    /** An offset that some member has had. Nobody has it now when there is no owner. */
    private static final class Delivery {

        private final Alarm lock;
        private @Nullable String owner;
        private int count;
        private DeliveryState state = DeliveryState.RELEASED;
        private boolean isRecord = true;

        Delivery(Timer timer) {
            lock = new Alarm(timer);
        }

        boolean isDone() {
            return state == DeliveryState.ACCEPTED || state == DeliveryState.REJECTED;
        }

        void end(DeliveryState newState) {
            lock.clear();
            owner = null;
            state = newState;
        }
    }

    private final Timer timer;
    private final Supplier<ShareSettings> settings;
    private final NavigableMap<Long, Delivery> deliveries = new TreeMap<>();

    /** What was done before the first record that is left, for tests to look at. */
    private final NavigableMap<Long, SharedRecord> done = new TreeMap<>();

    private long start;
    private int leaderEpoch;

    /**
     * Begins at an offset.
     *
     * @param start the first record that members get
     */
    public SharePartition(Timer timer, Supplier<ShareSettings> settings, long start) {
        this.timer = timer;
        this.settings = settings;
        this.start = start;
    }

    /** The offset of the first record that a member may have, which may not have been written yet. */
    public long next() {
        long next = start;
        while (deliveries.containsKey(next) && !isFree(next)) {
            next++;
        }
        return next;
    }

    private boolean isFree(long offset) {
        Delivery delivery = deliveries.get(offset);
        return offset >= start && (delivery == null || (delivery.owner == null && !delivery.isDone()));
    }

    /**
     * Gives a member the records between two offsets, both included, as far as they are free.
     *
     * @param atMost how many it may get
     */
    public List<Acquired> acquire(String memberId, long first, long last, int atMost) {
        List<Acquired> acquired = new ArrayList<>();
        ShareSettings now = settings.get();
        int left = atMost;
        for (long offset = Math.max(first, start); offset <= last && left > 0; offset++) {
            if (!isFree(offset)) {
                continue;
            }
            if (!deliveries.containsKey(offset) && deliveries.size() >= now.mostLocks()) {
                break;
            }
            left--;
            Delivery delivery = deliveries.computeIfAbsent(offset, any -> new Delivery(timer));
            delivery.owner = memberId;
            delivery.state = DeliveryState.ACQUIRED;
            delivery.count++;
            lock(delivery, now.recordLock());
            Acquired before = acquired.isEmpty() ? null : acquired.get(acquired.size() - 1);
            if (before != null && before.last() == offset - 1 && before.deliveries() == delivery.count) {
                acquired.set(acquired.size() - 1, new Acquired(before.first(), offset, delivery.count));
            } else {
                acquired.add(new Acquired(offset, offset, delivery.count));
            }
        }
        return acquired;
    }

    private void lock(Delivery delivery, Duration time) {
        delivery.lock.set(time, () -> {
            release(delivery);
            advance();
        });
    }

    private void release(Delivery delivery) {
        boolean isLast = delivery.count >= settings.get().mostDeliveries();
        delivery.end(isLast ? DeliveryState.REJECTED : DeliveryState.RELEASED);
    }

    /** Forgets what became of records that the topic no longer has. */
    public void forget(long logStart) {
        done.headMap(logStart).clear();
    }

    /** Passes over offsets whose records no member is to get. */
    public void skip(long first, long last) {
        for (long offset = Math.max(first, start); offset <= last; offset++) {
            if (isFree(offset)) {
                Delivery delivery = deliveries.computeIfAbsent(offset, any -> new Delivery(timer));
                delivery.isRecord = false;
                delivery.end(DeliveryState.REJECTED);
            }
        }
        advance();
    }

    /**
     * Applies a member's acknowledgements: all of them, or none if one fails. Offsets before the start offset are ignored.
     *
     * @param batches batches that {@linkplain Acknowledgement#areValid are valid}
     * @return NONE, or the error that the client gets
     */
    public KafkaError acknowledge(String memberId, List<Acknowledgement> batches) {
        NavigableMap<Long, Byte> types = new TreeMap<>();
        for (Acknowledgement batch : batches) {
            if (batch.last() < start) {
                continue;
            }
            if (deliveries.isEmpty()) {
                return KafkaError.INVALID_RECORD_STATE;
            }
            if (batch.last() > deliveries.lastKey()) {
                return KafkaError.INVALID_REQUEST;
            }
            for (long offset = Math.max(batch.first(), start); offset <= batch.last(); offset++) {
                Delivery delivery = deliveries.get(offset);
                if (delivery == null
                        || !memberId.equals(delivery.owner)
                        || types.put(offset, batch.type(offset)) != null) {
                    return KafkaError.INVALID_RECORD_STATE;
                }
            }
        }
        if (types.containsValue(Acknowledgement.RENEW) && !settings.get().canRenew()) {
            return KafkaError.INVALID_RECORD_STATE;
        }
        types.forEach((offset, type) -> apply(Objects.requireNonNull(deliveries.get(offset)), type));
        advance();
        return KafkaError.NONE;
    }

    private void apply(Delivery delivery, byte type) {
        if (type == Acknowledgement.RENEW) {
            lock(delivery, settings.get().recordLock());
        } else if (type == Acknowledgement.RELEASE) {
            release(delivery);
        } else {
            delivery.isRecord = type != Acknowledgement.GAP;
            delivery.end(type == Acknowledgement.ACCEPT ? DeliveryState.ACCEPTED : DeliveryState.REJECTED);
        }
    }

    /** Takes back all acquired records if the leader has changed. Kafka persists neither their locks nor these deliveries. */
    public void updateLeaderEpoch(int epoch) {
        if (epoch == leaderEpoch) {
            return;
        }
        leaderEpoch = epoch;
        for (Delivery delivery : deliveries.values()) {
            if (delivery.owner != null) {
                delivery.count--;
                delivery.end(DeliveryState.RELEASED);
            }
        }
    }

    /** Takes all records back from a member. */
    public void release(String memberId) {
        for (Delivery delivery : deliveries.values()) {
            if (memberId.equals(delivery.owner)) {
                release(delivery);
            }
        }
        advance();
    }

    /** The first offset that is not done. */
    public long start() {
        return start;
    }

    /** How many offsets before the end are not done. */
    public long left(long end) {
        return end
                - start
                - deliveries.values().stream().filter(Delivery::isDone).count();
    }

    /** All records that members have had, by their offsets. */
    public List<SharedRecord> records() {
        NavigableMap<Long, SharedRecord> records = new TreeMap<>(done);
        deliveries.forEach((offset, delivery) -> add(records, offset, delivery));
        return List.copyOf(records.values());
    }

    private static void add(Map<Long, SharedRecord> records, long offset, Delivery delivery) {
        if (delivery.isRecord && delivery.count > 0) {
            records.put(offset, new SharedRecord(offset, delivery.count, delivery.state));
        }
    }

    /** Forgets what is done at the beginning. */
    private void advance() {
        while (!deliveries.isEmpty() && deliveries.firstEntry().getValue().isDone()) {
            Map.Entry<Long, Delivery> first = deliveries.pollFirstEntry();
            add(done, first.getKey(), first.getValue());
            start = first.getKey() + 1;
        }
    }

    /** Ends all waiting. */
    void close() {
        deliveries.values().forEach(delivery -> delivery.lock.clear());
    }
}
