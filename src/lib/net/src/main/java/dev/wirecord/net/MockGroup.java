package dev.wirecord.net;

import dev.wirecord.net.internal.transport.Deadline;
import dev.wirecord.net.mock.ApiErrorException;
import dev.wirecord.net.mock.ClusterLock;
import dev.wirecord.net.mock.MockRequestContext;
import dev.wirecord.net.mock.group.GroupSnapshot;
import dev.wirecord.net.mock.group.TopicPartition;
import dev.wirecord.net.mock.group.coordinator.GroupCoordinator;
import dev.wirecord.net.mock.group.coordinator.SilenceCheck;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * A consumer group or share group of a {@link MockBroker}, for inspecting its progress or fencing a member.
 *
 * <pre>{@code
 * kafka.group("shop").expel("till-1");
 * }</pre>
 */
public final class MockGroup {

    private static final MockRequestContext TEST = new MockRequestContext(-1, 0, "", "");

    /** Allows for a heartbeat that is late on a busy machine. */
    private static final Duration HEARTBEAT_MARGIN = Duration.ofSeconds(2);

    private final String id;
    private final GroupCoordinator coordinator;
    private final ClusterLock lock;
    private final Exchanges exchanges;

    MockGroup(String id, GroupCoordinator coordinator, ClusterLock lock, Exchanges exchanges) {
        this.id = id;
        this.coordinator = coordinator;
        this.lock = lock;
        this.exchanges = exchanges;
    }

    /** Returns the {@code group.id}. */
    public String id() {
        return id;
    }

    /**
     * Replaces all of the group's configs, as AlterConfigs does. For example, {@code share.auto.offset.reset=earliest}
     * lets a share group read existing records.
     *
     * @throws IllegalArgumentException if a config is unknown or its value is invalid
     */
    public MockGroup configure(Map<String, String> options) {
        // The map may be user code, so it is read before taking the lock.
        Map<String, String> configs = new LinkedHashMap<>(options);
        try {
            lock.run(() -> coordinator.configs().configure(id, configs, false, TEST));
        } catch (ApiErrorException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
        return this;
    }

    private Optional<GroupSnapshot> now() {
        return lock.call(() -> coordinator.find(id));
    }

    /** Returns the {@code client.id} of each member; empty if the group does not exist. */
    public List<String> members() {
        return now().map(GroupSnapshot::members).orElse(List.of()).stream()
                .map(member -> member.client().id())
                .toList();
    }

    /**
     * Fences a member, as if its session had timed out. The member finds out at its next heartbeat or commit, and
     * rejoins after the others have taken over its partitions. In a share group, other members get the records that it
     * had acquired.
     *
     * @param member its {@code client.id}, {@code group.instance.id} or member id
     * @throws IllegalArgumentException if the group has no such member
     */
    public void expel(String member) {
        if (lock.call(() -> coordinator.expel(id, member)) == 0) {
            throw new IllegalArgumentException("member must be one of the members " + members() + " of group \"" + id
                    + "\", but was \"" + member + "\"");
        }
    }

    /**
     * Removes the silent members now, as their session timeout would later. Works for classic, consumer and share groups, and
     * for static members. Other members of a share group get the records that they had acquired.
     *
     * <p>A member is silent if its connections to the coordinator are closed, as after a crash, or if it sends no heartbeat
     * within the group's heartbeat interval plus 2 seconds after this call. For classic members the interval is assumed to be
     * the clients' default of 3 seconds. A member that waits for a JoinGroup or SyncGroup response is silent only if it is
     * disconnected.
     *
     * <p>Disconnected members are removed at once, even if they are about to reconnect. The call returns as soon as every other
     * member has sent a heartbeat.
     *
     * @return the {@code client.id} of each removed member; empty if there is no such group
     */
    public List<String> expireSilentMembers() {
        return expireSilentMembers(
                lock.call(() -> coordinator.heartbeatInterval(id)).plus(HEARTBEAT_MARGIN));
    }

    /**
     * Removes the silent members like {@link #expireSilentMembers()}, with another timeout for their next heartbeat.
     *
     * @param timeout how long a connected member has to send a heartbeat; longer than the interval of all live members
     * @return the {@code client.id} of each removed member
     * @throws IllegalArgumentException if the timeout is not positive
     */
    public List<String> expireSilentMembers(Duration timeout) {
        if (timeout.isNegative() || timeout.isZero()) {
            throw new IllegalArgumentException("timeout must be positive, but was " + timeout);
        }
        SilenceCheck check = lock.call(() -> coordinator.checkSilence(id));
        exchanges.await(() -> lock.call(check::poll), timeout);
        return lock.call(check::finish);
    }

    /**
     * Returns the committed offset of a partition, which is that of the next record to read; empty if there is none.
     */
    public OptionalLong committed(String topic, int partition) {
        exchanges.beforeRead();
        return currentOffset(topic, partition);
    }

    private OptionalLong currentOffset(String topic, int partition) {
        return now().stream()
                .flatMap(group ->
                        Optional.ofNullable(group.offsets().get(new TopicPartition(topic, partition))).stream())
                .mapToLong(committed -> committed.offset())
                .findFirst();
    }

    /**
     * Waits until the group has committed at least the given offset for a partition.
     *
     * @param offset the offset of the next record to read, so 3 after three records
     * @throws AssertionError if the timeout expires first
     */
    public void awaitCommitted(String topic, int partition, long offset, Duration limit) {
        if (!exchanges.await(() -> currentOffset(topic, partition).orElse(-1) >= offset, limit)) {
            OptionalLong last = currentOffset(topic, partition);
            throw new AssertionError("Expected group \"" + id + "\" to commit offset " + offset + " for " + topic + "-"
                    + partition + " within " + Deadline.seconds(limit) + ", but "
                    + (last.isEmpty() ? "it has no committed offset" : "the committed offset is " + last.getAsLong())
                    + ".");
        }
        exchanges.beforeRead();
    }

    /** Returns the records of a topic that were delivered to this share group, ordered by partition and offset. */
    public List<MockDelivery> deliveries(String topic) {
        exchanges.beforeRead();
        return currentDeliveries(topic);
    }

    private List<MockDelivery> currentDeliveries(String topic) {
        return lock.call(() -> coordinator.shared(id, topic)).entrySet().stream()
                .flatMap(partition -> partition.getValue().stream()
                        .map(record -> new MockDelivery(
                                partition.getKey(),
                                record.offset(),
                                record.deliveries(),
                                MockDelivery.State.valueOf(record.state().name()))))
                .toList();
    }

    /**
     * Waits until this share group has accepted at least {@code count} records of a topic, and returns all deliveries.
     *
     * @throws AssertionError if the timeout expires first
     */
    public List<MockDelivery> awaitAccepted(String topic, int count, Duration limit) {
        if (!exchanges.await(() -> accepted(topic) >= count, limit)) {
            throw new AssertionError("Expected group \"" + id + "\" to accept " + count + " records of topic \"" + topic
                    + "\" within " + Deadline.seconds(limit) + ", but it accepted " + accepted(topic) + ": "
                    + currentDeliveries(topic));
        }
        return deliveries(topic);
    }

    private long accepted(String topic) {
        return currentDeliveries(topic).stream()
                .filter(delivery -> delivery.state() == MockDelivery.State.ACCEPTED)
                .count();
    }
}
