package dev.wirecord.net.mock.group.coordinator;

import dev.wirecord.net.mock.ApiHandler;
import dev.wirecord.net.mock.Apis;
import dev.wirecord.net.mock.Clock;
import dev.wirecord.net.mock.Cluster;
import dev.wirecord.net.mock.Connections;
import dev.wirecord.net.mock.OffsetTransactions;
import dev.wirecord.net.mock.config.Configured;
import dev.wirecord.net.mock.config.StaticConfig;
import dev.wirecord.net.mock.group.AssignedMember;
import dev.wirecord.net.mock.group.CommittedOffset;
import dev.wirecord.net.mock.group.Group;
import dev.wirecord.net.mock.group.GroupSnapshot;
import dev.wirecord.net.mock.group.Groups;
import dev.wirecord.net.mock.group.SimulatedMember;
import dev.wirecord.net.mock.group.TopicPartition;
import dev.wirecord.net.mock.group.classic.ClassicGroup;
import dev.wirecord.net.mock.group.classic.ClassicSettings;
import dev.wirecord.net.mock.group.consumer.ConsumerGroup;
import dev.wirecord.net.mock.group.consumer.ConsumerMemberView;
import dev.wirecord.net.mock.group.share.ShareGroup;
import dev.wirecord.net.mock.group.share.ShareSessions;
import dev.wirecord.net.mock.group.share.SharedRecord;
import dev.wirecord.net.mock.topic.Topic;
import dev.wirecord.net.mock.topic.Topics;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Coordinates the groups of all protocols, and stores their offsets. */
public final class GroupCoordinator implements ApiHandler {

    /** The default heartbeat.interval.ms of kafka-clients and librdkafka. */
    private static final Duration CLASSIC_HEARTBEAT_INTERVAL = Duration.ofSeconds(3);

    private final Topics topics;
    private final Groups groups;
    private final GroupSettings settings;
    private final Heartbeats heartbeats;
    private final FencedMembers fencedMembers;
    private final ShareSessions shareSessions;
    private final List<Handlers> handlers;

    /** Creates the coordinator for a cluster. */
    public GroupCoordinator(
            Cluster cluster,
            Topics topics,
            Clock clock,
            OffsetTransactions transactions,
            StaticConfig config,
            Connections connections) {
        this.topics = topics;
        groups = new Groups(cluster, clock);
        settings = new GroupSettings(config);
        heartbeats = new Heartbeats(connections);
        shareSessions = new ShareSessions(groups, connections);
        fencedMembers = new FencedMembers(groups);
        Access access = new Access(cluster, groups, fencedMembers, heartbeats);
        ClassicSettings classic = settings.classic();
        OffsetStore store = new OffsetStore(topics, groupId -> new ClassicGroup(groups.timer(groupId), classic));
        ReadableTopics readable = new ReadableTopics(topics);
        ShareAccess shares = new ShareAccess(cluster, groups, shareSessions, settings, topics);
        MixedGroups mixed = new MixedGroups(readable, classic);
        handlers = List.of(
                new ClassicProtocol(access, classic, mixed),
                new ConsumerProtocol(access, readable, settings, mixed),
                new ShareProtocol(access, shares),
                new ShareFetches(access, topics, shares),
                new ShareAcknowledgements(shares),
                new ShareOffsets(access, topics, shares),
                new OffsetCommits(access, store),
                new TransactionalCommits(access, store, transactions),
                new OffsetFetches(access, topics),
                new OffsetDeletions(access, topics),
                new GroupListing(access),
                new ClassicDescriptions(access),
                new ConsumerDescriptions(access, topics),
                new ShareDescriptions(access, topics),
                new StreamsDescriptions(),
                // Last, because they intercept the others.
                new UnreplicatedWrites(access, config.millis("offsets.commit.timeout.ms")),
                new ShareStateRetries(access, shares));
        topics.onChange(this::forgetDeleted);
    }

    /** Returns the group configs. */
    public Configured configs() {
        return settings.configs();
    }

    /** Returns a snapshot of a group; empty if it does not exist. */
    public Optional<GroupSnapshot> find(String groupId) {
        return groups.find(groupId)
                .map(group -> new GroupSnapshot(
                        group.state(),
                        group.assignments(),
                        groups.replicatedOffsets(groupId).all()));
    }

    /** Returns the type of each group, by group id. */
    public Map<String, String> types() {
        return groups.all().entrySet().stream()
                .collect(Collectors.toMap(
                        Map.Entry::getKey, group -> group.getValue().type()));
    }

    /** Returns the assignor of a stable classic group, such as "range"; empty for other groups. */
    public String assignor(String groupId) {
        return groups.find(groupId).orElse(null) instanceof ClassicGroup classic ? classic.protocol() : "";
    }

    /** Commits an offset for a group, unless it has one for the partition. */
    public void commitIfAbsent(String groupId, String topic, int partition, long offset) {
        if (groups.offsets(groupId).find(new TopicPartition(topic, partition)).isEmpty()) {
            commit(groupId, topic, partition, offset);
        }
    }

    /** Commits an offset for a group. */
    public void commit(String groupId, String topic, int partition, long offset) {
        groups.offsets(groupId).commit(new TopicPartition(topic, partition), new CommittedOffset(offset, -1, ""));
    }

    /** Returns a share group's delivered records of a topic, by partition; empty if the group does not exist. */
    public Map<Integer, List<SharedRecord>> shared(String groupId, String topic) {
        return groups.find(groupId)
                .filter(ShareGroup.class::isInstance)
                .map(ShareGroup.class::cast)
                .flatMap(group -> topics.find(topic).map(known -> group.records(known.id())))
                .orElse(Map.of());
    }

    /**
     * Fences members as if their sessions had timed out. They find out at their next heartbeat, and can rejoin when the
     * others have taken over their partitions.
     *
     * @param name a member id, a group.instance.id or a client.id
     * @return the number of members with that name
     */
    public int expel(String groupId, String name) {
        Optional<Group> group = groups.find(groupId);
        List<AssignedMember> fenced = group.stream()
                .flatMap(found -> found.assignments().stream())
                .filter(member -> member.isCalled(name))
                .toList();
        for (AssignedMember member : fenced) {
            group.ifPresent(found -> found.expel(member.id()));
            fencedMembers.add(groupId, member.client());
        }
        return fenced.size();
    }

    /** Adds a simulated member that takes some partitions; empty unless it is a consumer group or a stable classic group. */
    public Optional<SimulatedMember> addSimulatedMember(String groupId, Set<TopicPartition> partitions) {
        Group group = groups.find(groupId).orElse(null);
        if (group instanceof ConsumerGroup consumer) {
            return Optional.of(consumer.addSimulatedMember(partitions));
        }
        return group instanceof ClassicGroup classic ? classic.addSimulatedMember(partitions) : Optional.empty();
    }

    /** Begins to look for silent members among the current members of a group. */
    public SilenceCheck checkSilence(String groupId) {
        return new SilenceCheck(groupId, groups, heartbeats);
    }

    /** Returns the longest heartbeat interval in a group. Classic members do not send theirs, so the default is assumed. */
    public Duration heartbeatInterval(String groupId) {
        Group group = groups.find(groupId).orElse(null);
        if (group instanceof ShareGroup share) {
            return share.settings().members().heartbeat();
        }
        if (group instanceof ConsumerGroup consumer) {
            Duration interval = settings.consumer(groupId).heartbeat();
            boolean isMixed = consumer.members().stream().anyMatch(ConsumerMemberView::isClassic);
            return isMixed && interval.compareTo(CLASSIC_HEARTBEAT_INTERVAL) < 0
                    ? CLASSIC_HEARTBEAT_INTERVAL
                    : interval;
        }
        return CLASSIC_HEARTBEAT_INTERVAL;
    }

    /** Moves all committed offsets and share-partition start offsets to the end of their logs. */
    public void skipToLogEnd() {
        groups.offsets().forEach(offsets -> offsets.move(id -> logEnd(topics.find(id.topic()), id.partition())));
        for (Group group : groups.all().values()) {
            if (group instanceof ShareGroup share) {
                share.move(id -> logEnd(topics.find(id.topicId()), id.partition()));
            }
        }
    }

    private static long logEnd(Optional<Topic> topic, int partition) {
        return topic.flatMap(found -> found.partition(partition))
                .map(found -> found.log().endOffset())
                .orElse(0L);
    }

    private void forgetDeleted() {
        groups.offsets()
                .forEach(offsets -> offsets.remove(
                        partition -> topics.find(partition.topic()).isEmpty()));
        for (Group group : groups.all().values()) {
            if (group instanceof ShareGroup share) {
                share.retainTopics(id -> topics.find(id).isPresent());
            }
        }
    }

    @Override
    public void serve(Apis apis) {
        handlers.forEach(each -> each.serve(apis));
    }

    @Override
    public void reset() {
        fencedMembers.clear();
        heartbeats.clear();
        groups.clear();
        shareSessions.clear();
    }

    @Override
    public void stopped(int broker) {
        shareSessions.stopped(broker);
    }
}
