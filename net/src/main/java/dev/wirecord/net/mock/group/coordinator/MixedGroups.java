package dev.wirecord.net.mock.group.coordinator;

import dev.wirecord.conversation.KafkaError;
import dev.wirecord.kafka.ConsumerGroupHeartbeatRequestBuilder;
import dev.wirecord.kafka.ConsumerGroupHeartbeatRequest_TopicPartitionsBuilder;
import dev.wirecord.kafka.ConsumerGroupHeartbeatResponse;
import dev.wirecord.kafka.ConsumerProtocolSubscription;
import dev.wirecord.kafka.HeartbeatRequest;
import dev.wirecord.kafka.JoinGroupRequest;
import dev.wirecord.kafka.JoinGroupRequest.JoinGroupRequestProtocol;
import dev.wirecord.kafka.JoinGroupResponse;
import dev.wirecord.kafka.JoinGroupResponseBuilder;
import dev.wirecord.kafka.SyncGroupRequest;
import dev.wirecord.kafka.SyncGroupResponse;
import dev.wirecord.kafka.SyncGroupResponseBuilder;
import dev.wirecord.net.mock.Caller;
import dev.wirecord.net.mock.Refusal;
import dev.wirecord.net.mock.group.ClassicClient;
import dev.wirecord.net.mock.group.Client;
import dev.wirecord.net.mock.group.Groups;
import dev.wirecord.net.mock.group.Identity;
import dev.wirecord.net.mock.group.classic.ClassicGroup;
import dev.wirecord.net.mock.group.classic.ClassicSettings;
import dev.wirecord.net.mock.group.classic.ConsumerMetadata;
import dev.wirecord.net.mock.group.consumer.ConsumerGroup;
import java.time.Duration;
import java.util.Set;
import java.util.UUID;

/**
 * Lets groups change their protocol one member at a time (KIP-848). As long as one member speaks the new protocol, the coordinator
 * assigns partitions, and those that speak the classic one join to hear of them.
 */
final class MixedGroups {

    private static final int FIRST_WITH_KNOWN_IDS = 4;

    private final ReadableTopics topics;
    private final ClassicSettings settings;

    MixedGroups(ReadableTopics topics, ClassicSettings settings) {
        this.topics = topics;
        this.settings = settings;
    }

    /** Puts a group of the new protocol in the place of another one, whose members it takes over. */
    ConsumerGroup upgrade(Groups groups, String groupId, ClassicGroup former, ConsumerGroup group) {
        group.adopt(former.generation(), former.release());
        return open(groups, groupId, group);
    }

    /** Adds a group of the new protocol, which goes back to the classic one with the last member that speaks the new one. */
    ConsumerGroup open(Groups groups, String groupId, ConsumerGroup group) {
        group.onlyClassic(() -> {
            ClassicGroup successor = new ClassicGroup(groups, settings);
            successor.adopt(group.epoch(), group.release());
            groups.put(groupId, successor);
        });
        return groups.put(groupId, group);
    }

    /** Takes a member in, or back, without waiting for others. */
    JoinGroupResponse join(ConsumerGroup group, JoinGroupRequest request, Caller caller) {
        ConsumerProtocolSubscription wishes = request.protocols().stream()
                .filter(protocol -> ConsumerMetadata.isUsed(request.protocolType()))
                .findFirst()
                .map(JoinGroupRequestProtocol::metadata)
                .flatMap(ConsumerMetadata::subscription)
                .orElseThrow(() -> new Refusal(
                        KafkaError.INCONSISTENT_GROUP_PROTOCOL,
                        "a member of a consumer group must send a consumer protocol subscription"));
        String instanceId = request.groupInstanceId();
        String id = request.memberId().isEmpty()
                ? (instanceId == null ? caller.clientId() : instanceId) + "-" + UUID.randomUUID()
                : request.memberId();
        if (request.memberId().isEmpty() && instanceId == null && caller.version() >= FIRST_WITH_KNOWN_IDS) {
            return new JoinGroupResponseBuilder()
                    .errorCode(KafkaError.MEMBER_ID_REQUIRED.code())
                    .memberId(id)
                    .build();
        }
        ClassicClient client = new ClassicClient(
                id,
                instanceId,
                Client.of(caller),
                Duration.ofMillis(request.sessionTimeoutMs()),
                Duration.ofMillis(
                        request.rebalanceTimeoutMs() < 0 ? request.sessionTimeoutMs() : request.rebalanceTimeoutMs()),
                request.protocols(),
                Set.copyOf(wishes.topics()),
                Set.of());
        ConsumerGroupHeartbeatResponse joined =
                group.join(translate(client, wishes, group).build(), client, caller);
        return new JoinGroupResponseBuilder()
                .memberId(id)
                .generationId(joined.memberEpoch())
                .protocolType(request.protocolType())
                .protocolName(request.protocols().get(0).name())
                .build();
    }

    /** What a member would say by the new protocol. */
    private ConsumerGroupHeartbeatRequestBuilder translate(
            ClassicClient client, ConsumerProtocolSubscription wishes, ConsumerGroup group) {
        return new ConsumerGroupHeartbeatRequestBuilder()
                .memberId(client.id())
                .instanceId(client.instanceId())
                .memberEpoch(group.epochOf(client.id()))
                .rackId(wishes.rackId())
                .rebalanceTimeoutMs((int) client.rebalanceTimeout().toMillis())
                .subscribedTopicNames(wishes.topics())
                .topicPartitions(wishes.ownedPartitions().stream()
                        .flatMap(owned -> topics.get().stream()
                                .filter(topic -> topic.name().equals(owned.topic()))
                                .map(topic -> new ConsumerGroupHeartbeatRequest_TopicPartitionsBuilder()
                                        .topicId(topic.id())
                                        .partitions(owned.partitions())
                                        .build()))
                        .toList());
    }

    /** Tells a member which partitions it has. */
    SyncGroupResponse sync(ConsumerGroup group, SyncGroupRequest request) {
        Identity client = new Identity(request.memberId(), request.groupInstanceId(), request.generationId());
        if (group.isBehind(client)) {
            throw rebalance();
        }
        return new SyncGroupResponseBuilder()
                .protocolType(request.protocolType())
                .protocolName(request.protocolName())
                .assignment(group.assignments().stream()
                        .filter(member -> member.id().equals(request.memberId()))
                        .findFirst()
                        .map(member -> ConsumerMetadata.assignment(member.partitions()))
                        .orElseThrow())
                .build();
    }

    /** Hears that a member is alive, and lets it join again when there is news for it. */
    void heartbeat(ConsumerGroup group, HeartbeatRequest request) {
        if (group.hasNews(new Identity(request.memberId(), request.groupInstanceId(), request.generationId()))) {
            throw rebalance();
        }
    }

    private static Refusal rebalance() {
        return new Refusal(KafkaError.REBALANCE_IN_PROGRESS, "the member's assignment has changed, so it must rejoin");
    }
}
