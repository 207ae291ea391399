package dev.wirecord.net.mock.group.consumer;

import dev.wirecord.conversation.KafkaError;
import dev.wirecord.kafka.ConsumerGroupHeartbeatRequest;
import dev.wirecord.net.internal.re2j.Pattern;
import dev.wirecord.net.internal.re2j.PatternSyntaxException;
import dev.wirecord.net.mock.Refusal;
import org.jspecify.annotations.Nullable;

/** Whether a heartbeat makes sense, whatever the group is like. */
public final class HeartbeatCheck {

    private static final int FIRST_WITH_OWN_IDS = 1;

    private HeartbeatCheck() {}

    /**
     * Requires that a heartbeat has what it needs.
     *
     * @throws Refusal when something is missing, or contradicts the rest
     */
    public static void require(ConsumerGroupHeartbeatRequest request, int version) {
        boolean isJoining = request.memberEpoch() == 0;
        refuseIf(request.groupId().isEmpty(), "The group needs a name.");
        refuseIf(isEmpty(request.instanceId()) || isEmpty(request.rackId()), "A name is not empty.");
        refuseIf(
                request.memberId().isEmpty() && (!isJoining || version >= FIRST_WITH_OWN_IDS),
                "Members choose their ids.");
        refuseIf(request.memberEpoch() < ConsumerMember.AWAY, "There is no such epoch.");
        refuseIf(
                request.memberEpoch() == ConsumerMember.AWAY && request.instanceId() == null,
                "Only static members leave for some time.");
        if (isJoining) {
            refuseIf(request.rebalanceTimeoutMs() < 0, "Members say how long they may take.");
            refuseIf(
                    request.topicPartitions() == null
                            || !request.topicPartitions().isEmpty(),
                    "Members join without partitions.");
            refuseIf(
                    request.subscribedTopicNames() == null && request.subscribedTopicRegex() == null,
                    "Members say what they read.");
        }
        if (request.serverAssignor() != null && !TargetAssignment.hasAssignor(request.serverAssignor())) {
            throw new Refusal(
                    KafkaError.UNSUPPORTED_ASSIGNOR, "There is no assignor \"" + request.serverAssignor() + "\".");
        }
        if (request.subscribedTopicRegex() != null) {
            requirePattern(request.subscribedTopicRegex());
        }
    }

    private static void requirePattern(String regex) {
        try {
            Pattern.compile(regex);
        } catch (PatternSyntaxException e) {
            throw new Refusal(
                    KafkaError.INVALID_REGULAR_EXPRESSION,
                    "\"" + regex + "\" is not a valid RE2 regular expression: " + e.getDescription());
        }
    }

    private static boolean isEmpty(@Nullable String name) {
        return name != null && name.isEmpty();
    }

    private static void refuseIf(boolean isWrong, String reason) {
        if (isWrong) {
            throw new Refusal(KafkaError.INVALID_REQUEST, reason);
        }
    }
}
