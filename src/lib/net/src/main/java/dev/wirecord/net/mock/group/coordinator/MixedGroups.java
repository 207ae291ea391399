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
import dev.wirecord.net.mock.ApiErrorException;
import dev.wirecord.net.mock.MockRequestContext;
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
 * Migrates groups between protocols one member at a time (KIP-848). While any member uses the consumer protocol, the
 * coordinator assigns the partitions, and classic members rejoin to get their assignments.
 */
final class MixedGroups {

    private static final int FIRST_WITH_KNOWN_IDS = 4;

    private final ReadableTopics topics;
    private final ClassicSettings settings;

    MixedGroups(ReadableTopics topics, ClassicSettings settings) {
        this.topics = topics;
        this.settings = settings;
    }

    /** Replaces a classic group with a consumer group that takes over its members. */
    ConsumerGroup upgrade(Groups groups, String groupId, ClassicGroup former, ConsumerGroup group) {
        group.adopt(former.generation(), former.release());
        return open(groups, groupId, group);
    }

    /** Adds a consumer group, which is downgraded to a classic group when its last consumer protocol member leaves. */
    ConsumerGroup open(Groups groups, String groupId, ConsumerGroup group) {
        group.onlyClassic(() -> {
            ClassicGroup successor = new ClassicGroup(groups.timer(groupId), settings);
            successor.adopt(group.epoch(), group.release());
            groups.put(groupId, successor);
        });
        return groups.put(groupId, group);
    }

    /** Joins or rejoins a classic member, without waiting for the others. */
    JoinGroupResponse join(ConsumerGroup group, JoinGroupRequest request, MockRequestContext context) {
        ConsumerProtocolSubscription wishes = request.protocols().stream()
                .filter(protocol -> ConsumerMetadata.isUsed(request.protocolType()))
                .findFirst()
                .map(JoinGroupRequestProtocol::metadata)
                .flatMap(ConsumerMetadata::subscription)
                .orElseThrow(() -> new ApiErrorException(
                        KafkaError.INCONSISTENT_GROUP_PROTOCOL,
                        "a member of a consumer group must send a consumer protocol subscription"));
        String instanceId = request.groupInstanceId();
        String id = request.memberId().isEmpty()
                ? (instanceId == null ? context.clientId() : instanceId) + "-" + UUID.randomUUID()
                : request.memberId();
        if (request.memberId().isEmpty() && instanceId == null && context.version() >= FIRST_WITH_KNOWN_IDS) {
            return new JoinGroupResponseBuilder()
                    .errorCode(KafkaError.MEMBER_ID_REQUIRED.code())
                    .memberId(id)
                    .build();
        }
        ClassicClient client = new ClassicClient(
                id,
                instanceId,
                Client.of(context),
                Duration.ofMillis(request.sessionTimeoutMs()),
                Duration.ofMillis(
                        request.rebalanceTimeoutMs() < 0 ? request.sessionTimeoutMs() : request.rebalanceTimeoutMs()),
                request.protocols(),
                Set.copyOf(wishes.topics()),
                Set.of());
        ConsumerGroupHeartbeatResponse joined =
                group.join(translate(client, wishes, group).build(), client, context);
        return new JoinGroupResponseBuilder()
                .memberId(id)
                .generationId(joined.memberEpoch())
                .protocolType(request.protocolType())
                .protocolName(request.protocols().get(0).name())
                .build();
    }

    /** Translates a classic member's join into a ConsumerGroupHeartbeat request. */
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

    /** Returns a classic member's assignment. */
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

    /** Handles a classic member's heartbeat, and makes it rejoin if its assignment has changed. */
    void heartbeat(ConsumerGroup group, HeartbeatRequest request) {
        if (group.hasNewAssignment(
                new Identity(request.memberId(), request.groupInstanceId(), request.generationId()))) {
            throw rebalance();
        }
    }

    private static ApiErrorException rebalance() {
        return new ApiErrorException(
                KafkaError.REBALANCE_IN_PROGRESS, "the member's assignment has changed, so it must rejoin");
    }
}
