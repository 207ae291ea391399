package dev.wirecord.explorer.summary;

import static dev.wirecord.explorer.summary.GroupRequest.name;

import dev.wirecord.explain.FieldValues;
import dev.wirecord.explorer.inspect.ExchangeDetails;
import dev.wirecord.explorer.inspect.Fields;
import java.util.HashSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The fields of a consumer, share or streams group's heartbeat that {@link EpochGroupHistory} needs.
 *
 * @param request the sender, times and result
 * @param memberId the member id of the request, or else of the response
 * @param instanceId the instance id of a static member; empty otherwise
 * @param sent the request's member epoch; {@link #NO_EPOCH} if it is truncated
 * @param received the response's member epoch; -1 without one
 * @param topics a hash of the subscribed topics; null if the request omits them
 * @param regex a hash of the subscribed regex; null if the request omits it
 * @param isFull whether the request repeats all fields, as clients do after an error
 * @param hasAssignment whether the response has an assignment
 */
record EpochExchange(
        GroupRequest request,
        String memberId,
        String instanceId,
        int sent,
        int received,
        @Nullable Integer topics,
        @Nullable Integer regex,
        boolean isFull,
        boolean hasAssignment) {

    static final int NO_EPOCH = Integer.MIN_VALUE;

    static EpochExchange of(ExchangeDetails exchange, FieldValues request, FieldValues response) {
        String memberId = name(request, "MemberId");
        return new EpochExchange(
                GroupRequest.of(exchange, response),
                memberId.isEmpty() ? name(response, "MemberId") : memberId,
                name(request, "InstanceId"),
                (int) Fields.number(request, "MemberEpoch", NO_EPOCH),
                (int) Fields.number(response, "MemberEpoch", -1),
                request.get("SubscribedTopicNames") instanceof List<?> names ? new HashSet<>(names).hashCode() : null,
                request.get("SubscribedTopicRegex") instanceof String regex ? regex.hashCode() : null,
                Fields.number(request, "RebalanceTimeoutMs", -1) != -1,
                response.get("Assignment") != null);
    }

    Trigger asTrigger(Trigger.Cause cause) {
        return request.asTrigger(cause, memberId, "");
    }

    long estimateBytes() {
        return request.estimateBytes(memberId, instanceId);
    }
}
