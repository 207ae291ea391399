package dev.wirecord.net.mock.group.consumer;

import dev.wirecord.conversation.KafkaError;
import dev.wirecord.kafka.ConsumerGroupHeartbeatRequest;
import dev.wirecord.net.internal.re2j.Pattern;
import dev.wirecord.net.internal.re2j.PatternSyntaxException;
import dev.wirecord.net.mock.ApiErrorException;
import org.jspecify.annotations.Nullable;

/** Validates a ConsumerGroupHeartbeat request, independently of the group's state. */
public final class HeartbeatCheck {

    private static final int FIRST_WITH_OWN_IDS = 1;

    private HeartbeatCheck() {}

    /**
     * Validates a heartbeat.
     *
     * @throws ApiErrorException if a field is missing or inconsistent
     */
    public static void require(ConsumerGroupHeartbeatRequest request, int version) {
        boolean isJoining = request.memberEpoch() == 0;
        rejectIf(request.groupId().isEmpty(), "GroupId must not be empty");
        rejectIf(isEmpty(request.instanceId()) || isEmpty(request.rackId()), "InstanceId and RackId must not be empty");
        rejectIf(
                request.memberId().isEmpty() && (!isJoining || version >= FIRST_WITH_OWN_IDS),
                "MemberId must not be empty");
        rejectIf(
                request.memberEpoch() < ConsumerMember.AWAY,
                "MemberEpoch must be at least " + ConsumerMember.AWAY + ", but was " + request.memberEpoch());
        rejectIf(
                request.memberEpoch() == ConsumerMember.AWAY && request.instanceId() == null,
                "InstanceId must be set if MemberEpoch is " + ConsumerMember.AWAY);
        if (isJoining) {
            rejectIf(request.rebalanceTimeoutMs() < 0, "RebalanceTimeoutMs must be set when joining");
            rejectIf(
                    request.topicPartitions() == null
                            || !request.topicPartitions().isEmpty(),
                    "TopicPartitions must be an empty list when joining");
            rejectIf(
                    request.subscribedTopicNames() == null && request.subscribedTopicRegex() == null,
                    "SubscribedTopicNames or SubscribedTopicRegex must be set when joining");
        }
        if (request.serverAssignor() != null && !TargetAssignment.hasAssignor(request.serverAssignor())) {
            throw new ApiErrorException(
                    KafkaError.UNSUPPORTED_ASSIGNOR,
                    "unsupported server assignor \"" + request.serverAssignor() + "\"");
        }
        if (request.subscribedTopicRegex() != null) {
            requirePattern(request.subscribedTopicRegex());
        }
    }

    private static void requirePattern(String regex) {
        try {
            Pattern.compile(regex);
        } catch (PatternSyntaxException e) {
            throw new ApiErrorException(
                    KafkaError.INVALID_REGULAR_EXPRESSION,
                    "\"" + regex + "\" is not a valid RE2 regular expression: " + e.getDescription());
        }
    }

    private static boolean isEmpty(@Nullable String name) {
        return name != null && name.isEmpty();
    }

    private static void rejectIf(boolean isInvalid, String reason) {
        if (isInvalid) {
            throw new ApiErrorException(KafkaError.INVALID_REQUEST, reason);
        }
    }
}
