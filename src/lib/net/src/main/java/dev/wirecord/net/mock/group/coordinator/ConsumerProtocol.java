package dev.wirecord.net.mock.group.coordinator;

import dev.wirecord.conversation.KafkaError;
import dev.wirecord.kafka.ConsumerGroupHeartbeatRequest;
import dev.wirecord.kafka.ConsumerGroupHeartbeatResponse;
import dev.wirecord.kafka.ConsumerGroupHeartbeatResponseBuilder;
import dev.wirecord.net.mock.ApiErrorException;
import dev.wirecord.net.mock.Apis;
import dev.wirecord.net.mock.MockRequestContext;
import dev.wirecord.net.mock.group.Group;
import dev.wirecord.net.mock.group.Groups;
import dev.wirecord.net.mock.group.classic.ClassicGroup;
import dev.wirecord.net.mock.group.classic.ConsumerMetadata;
import dev.wirecord.net.mock.group.consumer.ConsumerGroup;
import dev.wirecord.net.mock.group.consumer.HeartbeatCheck;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/** Handles ConsumerGroupHeartbeat. */
final class ConsumerProtocol implements Handlers {

    private final Access access;
    private final ReadableTopics topics;
    private final GroupSettings settings;
    private final MixedGroups mixed;

    ConsumerProtocol(Access access, ReadableTopics topics, GroupSettings settings, MixedGroups mixed) {
        this.mixed = mixed;
        this.access = access;
        this.topics = topics;
        this.settings = settings;
    }

    @Override
    public void serve(Apis apis) {
        apis.registerDelayed(ConsumerGroupHeartbeatRequest.class, this::heartbeat);
    }

    private CompletionStage<ConsumerGroupHeartbeatResponse> heartbeat(
            ConsumerGroupHeartbeatRequest request, MockRequestContext context) {
        access.heartbeats().add(request.groupId(), request.memberId(), context);
        Supplier<CompletionStage<ConsumerGroupHeartbeatResponse>> result =
                () -> CompletableFuture.completedFuture(respond(request, context));
        if (request.memberEpoch() != 0) {
            return result.get();
        }
        return access.fencedMembers().join(request.groupId(), context, result);
    }

    private ConsumerGroupHeartbeatResponse respond(ConsumerGroupHeartbeatRequest request, MockRequestContext context) {
        try {
            HeartbeatCheck.require(request, context.version());
            Groups groups = access.require(context, request.groupId());
            return find(groups, request).heartbeat(request, context);
        } catch (ApiErrorException e) {
            return new ConsumerGroupHeartbeatResponseBuilder()
                    .errorCode(e.error().code())
                    .errorMessage(e.getMessage())
                    .build();
        }
    }

    private ConsumerGroup find(Groups groups, ConsumerGroupHeartbeatRequest request) {
        Optional<Group> found = groups.find(request.groupId());
        if (found.isPresent() && found.get() instanceof ConsumerGroup group) {
            return group;
        }
        ConsumerGroup group =
                new ConsumerGroup(groups.timer(request.groupId()), () -> settings.consumer(request.groupId()), topics);
        if (request.memberEpoch() == 0
                && found.isPresent()
                && found.get() instanceof ClassicGroup classic
                && !classic.isEmpty()
                && ConsumerMetadata.isUsed(classic.protocolType())) {
            return mixed.upgrade(groups, request.groupId(), classic, group);
        }
        if (request.memberEpoch() != 0 || !found.map(Group::isEmpty).orElse(true)) {
            throw groups.missing(request.groupId(), KafkaError.GROUP_ID_NOT_FOUND);
        }
        return mixed.open(groups, request.groupId(), group);
    }
}
