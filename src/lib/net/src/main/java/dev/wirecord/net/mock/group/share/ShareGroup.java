package dev.wirecord.net.mock.group.share;

import dev.wirecord.conversation.KafkaError;
import dev.wirecord.kafka.ShareGroupHeartbeatRequest;
import dev.wirecord.kafka.ShareGroupHeartbeatResponse;
import dev.wirecord.kafka.ShareGroupHeartbeatResponseBuilder;
import dev.wirecord.kafka.ShareGroupHeartbeatResponse_AssignmentBuilder;
import dev.wirecord.kafka.ShareGroupHeartbeatResponse_TopicPartitionsBuilder;
import dev.wirecord.net.mock.ApiErrorException;
import dev.wirecord.net.mock.MockRequestContext;
import dev.wirecord.net.mock.group.Alarm;
import dev.wirecord.net.mock.group.AssignedMember;
import dev.wirecord.net.mock.group.Client;
import dev.wirecord.net.mock.group.Group;
import dev.wirecord.net.mock.group.Identity;
import dev.wirecord.net.mock.group.Timer;
import dev.wirecord.net.mock.group.TopicPartition;
import dev.wirecord.net.mock.group.consumer.ReadableTopic;
import dev.wirecord.net.mock.group.consumer.TopicIdPartition;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** A share group, whose members may consume the same partitions. */
public final class ShareGroup implements Group {

    private static final int JOINING = 0;
    private static final int LEAVING = -1;

    /** A member with its subscription and assignment. */
    private static final class Member {

        private final String id;
        private final Client client;
        private final Alarm session;
        private @Nullable String rackId;
        private Set<String> topics = Set.of();
        private Set<TopicIdPartition> partitions = Set.of();
        private int epoch;

        Member(String id, Client client, Alarm session) {
            this.id = id;
            this.client = client;
            this.session = session;
        }
    }

    private final Timer sessionTimer;
    private final Timer lockTimer;
    private final Supplier<ShareSettings> settings;
    private final Supplier<? extends Collection<ReadableTopic>> topics;
    private final Map<String, Member> members = new TreeMap<>();
    private final Map<TopicIdPartition, SharePartition> partitions = new HashMap<>();
    private Set<ReadableTopic> subscribed = Set.of();

    /** The initial value is the same as on brokers. */
    private int epoch = 1;

    /**
     * Creates an empty group.
     *
     * @param sessionTimer expires members, which is up to the group coordinator
     * @param lockTimer expires record locks, which is up to the partition leaders
     * @param topics supplies the current topics
     */
    public ShareGroup(
            Timer sessionTimer,
            Timer lockTimer,
            Supplier<ShareSettings> settings,
            Supplier<? extends Collection<ReadableTopic>> topics) {
        this.sessionTimer = sessionTimer;
        this.lockTimer = lockTimer;
        this.settings = settings;
        this.topics = topics;
    }

    /**
     * Handles a heartbeat, including those that join or leave.
     *
     * @throws ApiErrorException if the member must rejoin
     */
    public ShareGroupHeartbeatResponse heartbeat(ShareGroupHeartbeatRequest request, MockRequestContext context) {
        if (request.memberEpoch() == LEAVING) {
            remove(require(request.memberId()));
            return new ShareGroupHeartbeatResponseBuilder()
                    .memberId(request.memberId())
                    .memberEpoch(LEAVING)
                    .build();
        }
        boolean isJoining = request.memberEpoch() == JOINING;
        boolean isNew = isJoining && !members.containsKey(request.memberId());
        Member member = isJoining
                ? members.computeIfAbsent(
                        request.memberId(), id -> new Member(id, Client.of(context), new Alarm(sessionTimer)))
                : require(request.memberId());
        if (!isJoining && request.memberEpoch() > member.epoch) {
            throw new ApiErrorException(KafkaError.FENCED_MEMBER_EPOCH, "member epoch must be " + member.epoch);
        }
        member.rackId = request.rackId() == null ? member.rackId : request.rackId();
        Set<String> now =
                request.subscribedTopicNames() == null ? member.topics : Set.copyOf(request.subscribedTopicNames());
        boolean hasChanged = isNew || !now.equals(member.topics);
        member.topics = now;
        Set<TopicIdPartition> before = member.partitions;
        assignAnew(hasChanged);
        // A client sends its subscription again after an error, because it may have missed an assignment.
        boolean isFullRequest = request.subscribedTopicNames() != null;
        member.epoch = epoch;
        member.session.set(settings.get().members().session(), () -> remove(member));
        return new ShareGroupHeartbeatResponseBuilder()
                .memberId(member.id)
                .memberEpoch(epoch)
                .heartbeatIntervalMs((int) settings.get().members().heartbeat().toMillis())
                .assignment(isFullRequest || !before.equals(member.partitions) ? assignment(member) : null)
                .build();
    }

    private Member require(String memberId) {
        return Optional.ofNullable(members.get(memberId))
                .orElseThrow(() -> new ApiErrorException(
                        KafkaError.UNKNOWN_MEMBER_ID, "member \"" + memberId + "\" is not in the group"));
    }

    /** Removes a member without its records, which it can still acknowledge in its share sessions. */
    private void remove(Member member) {
        member.session.clear();
        members.remove(member.id);
        epoch++;
        assign();
    }

    private void assignAnew(boolean hasChanged) {
        Set<ReadableTopic> now = topics.get().stream()
                .filter(topic -> isSubscribedTo(topic.name()))
                .collect(Collectors.toSet());
        if (hasChanged || !now.equals(subscribed)) {
            subscribed = now;
            epoch++;
            assign();
        }
    }

    /** Assigns partitions so that every partition has a member and every member has a partition. */
    private void assign() {
        members.values().forEach(member -> member.partitions = new TreeSet<>());
        for (ReadableTopic topic : subscribed) {
            List<Member> readers = members.values().stream()
                    .filter(member -> member.topics.contains(topic.name()))
                    .toList();
            for (int turn = 0; !readers.isEmpty() && turn < Math.max(readers.size(), topic.partitions()); turn++) {
                readers.get(turn % readers.size())
                        .partitions
                        .add(new TopicIdPartition(topic.id(), turn % topic.partitions()));
            }
        }
    }

    private static ShareGroupHeartbeatResponse.Assignment assignment(Member member) {
        Map<UUID, List<Integer>> byTopic = new TreeMap<>();
        member.partitions.forEach(partition -> byTopic.computeIfAbsent(partition.topicId(), any -> new ArrayList<>())
                .add(partition.partition()));
        return new ShareGroupHeartbeatResponse_AssignmentBuilder()
                .topicPartitions(byTopic.entrySet().stream()
                        .map(topic -> new ShareGroupHeartbeatResponse_TopicPartitionsBuilder()
                                .topicId(topic.getKey())
                                .partitions(topic.getValue())
                                .build())
                        .toList())
                .build();
    }

    /**
     * Returns a share-partition, and initializes it on first use.
     *
     * @param begin supplies its start offset
     */
    public SharePartition partition(TopicIdPartition partition, LongSupplier begin) {
        return partitions.computeIfAbsent(partition, any -> new SharePartition(lockTimer, settings, begin.getAsLong()));
    }

    /** Returns a share-partition if it has been initialized. */
    public Optional<SharePartition> find(TopicIdPartition partition) {
        return Optional.ofNullable(partitions.get(partition));
    }

    /** Returns the delivered records of a topic, by partition. */
    public Map<Integer, List<SharedRecord>> records(UUID topicId) {
        Map<Integer, List<SharedRecord>> records = new TreeMap<>();
        partitions.forEach((id, partition) -> {
            if (id.topicId().equals(topicId)) {
                records.put(id.partition(), partition.records());
            }
        });
        return records;
    }

    /** Resets a share-partition to another start offset, which makes earlier deliveries available again. */
    public void move(TopicIdPartition partition, long start) {
        partition(partition, () -> start).restart(start);
    }

    /** Moves the start offset of every initialized share-partition. */
    public void move(ToLongFunction<TopicIdPartition> start) {
        List.copyOf(partitions.keySet()).forEach(partition -> move(partition, start.applyAsLong(partition)));
    }

    /** Deletes the share-partitions of a topic. */
    public void forget(UUID topicId) {
        retainTopics(id -> !id.equals(topicId));
    }

    /** Deletes the share-partitions of all topics whose id does not match. */
    public void retainTopics(Predicate<UUID> keeps) {
        List.copyOf(partitions.keySet()).stream()
                .filter(partition -> !keeps.test(partition.topicId()))
                .forEach(this::close);
    }

    private void close(TopicIdPartition partition) {
        find(partition).ifPresent(SharePartition::close);
        partitions.remove(partition);
    }

    /** Returns the group's current settings. */
    public ShareSettings settings() {
        return settings.get();
    }

    /** Returns the group epoch. */
    public int epoch() {
        return epoch;
    }

    /** Returns the members, ordered by id. */
    public List<ShareMemberView> members() {
        return members.values().stream()
                .map(member -> new ShareMemberView(
                        member.id,
                        member.rackId,
                        member.epoch,
                        member.client,
                        member.topics.stream().sorted().toList(),
                        Set.copyOf(member.partitions)))
                .toList();
    }

    @Override
    public String type() {
        return "share";
    }

    @Override
    public String protocolType() {
        return "share";
    }

    @Override
    public String state() {
        return isEmpty() ? "Empty" : "Stable";
    }

    @Override
    public boolean isSettled() {
        return true;
    }

    @Override
    public boolean isEmpty() {
        return members.isEmpty();
    }

    @Override
    public List<AssignedMember> assignments() {
        Map<UUID, String> names = subscribed.stream().collect(Collectors.toMap(ReadableTopic::id, ReadableTopic::name));
        return members.values().stream()
                .map(member -> new AssignedMember(
                        member.id,
                        null,
                        member.client,
                        member.partitions.stream()
                                .map(partition -> new TopicPartition(
                                        names.getOrDefault(partition.topicId(), ""), partition.partition()))
                                .collect(Collectors.toSet())))
                .toList();
    }

    @Override
    public boolean isSubscribedTo(String topic) {
        return members.values().stream().anyMatch(member -> member.topics.contains(topic));
    }

    @Override
    public void admitCommit(
            Identity client, boolean isTransactional, int version, Collection<TopicPartition> partitions) {
        throw rejection();
    }

    @Override
    public void admitFetch(Identity client) {
        // Kafka treats it like a group that does not exist, which has no offsets.
    }

    @Override
    public void admitOffsetDeletion() {
        throw rejection();
    }

    private static ApiErrorException rejection() {
        return new ApiErrorException(KafkaError.GROUP_ID_NOT_FOUND, "share groups do not commit offsets");
    }

    @Override
    public void renewSession(String memberId) {}

    @Override
    public void leave(String memberId, @Nullable String instanceId) {
        throw new ApiErrorException(KafkaError.UNKNOWN_MEMBER_ID, "share groups have no static members");
    }

    @Override
    public boolean expel(String memberId) {
        Optional<Member> member = Optional.ofNullable(members.get(memberId));
        member.ifPresent(this::remove);
        partitions.values().forEach(partition -> partition.release(memberId));
        return member.isPresent();
    }

    @Override
    public void dissolve() {
        members.values().forEach(member -> member.session.clear());
        partitions.values().forEach(SharePartition::close);
    }
}
