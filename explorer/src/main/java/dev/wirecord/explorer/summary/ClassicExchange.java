package dev.wirecord.explorer.summary;

import static dev.wirecord.explorer.summary.GroupRequest.name;

import dev.wirecord.conversation.ApiKeys;
import dev.wirecord.explain.FieldValues;
import dev.wirecord.explorer.inspect.ExchangeDetails;
import dev.wirecord.explorer.inspect.Fields;
import dev.wirecord.explorer.inspect.Problem;
import dev.wirecord.explorer.summary.GroupRequest.Result;
import java.util.ArrayList;
import java.util.List;

/**
 * The fields of a JoinGroup, SyncGroup, Heartbeat or LeaveGroup exchange that {@link ClassicGroupHistory} needs.
 *
 * @param request the sender, times and result
 * @param apiKey the API key
 * @param member the member and reason of the request; the id is the response's if the request has none
 * @param generation the generation of a JoinGroup response, or else of the request; -1 if unknown
 * @param identity whether a JoinGroup request had a member id
 * @param members the members that the leader's JoinGroup response lists, or that a LeaveGroup request removed
 * @param isComplete whether the response was captured in full
 * @param followsSkippedId whether the connection skipped a correlation id since its previous membership request
 */
record ClassicExchange(
        GroupRequest request,
        int apiKey,
        Member member,
        int generation,
        Identity identity,
        List<Member> members,
        boolean isComplete,
        boolean followsSkippedId) {

    /** From this version on, the coordinator rejects a dynamic member's first JoinGroup with MEMBER_ID_REQUIRED (KIP-394). */
    private static final int MEMBER_ID_REQUIRED_VERSION = 4;

    private static final int MEMBER_BYTES = 100;

    record Member(String id, String reason) {

        static Member of(FieldValues struct) {
            return new Member(name(struct, "MemberId"), name(struct, "Reason"));
        }
    }

    enum Identity {
        /** The request has a member id, or is truncated before it. */
        HAS_ID,
        /** The member has no id, and joins with this request. */
        JOINS_WITHOUT_ID,
        /** The member has no id, and must send a second request with the one that it gets. */
        REQUESTS_ID
    }

    static ClassicExchange of(
            ExchangeDetails exchange, FieldValues request, FieldValues response, boolean followsSkippedId) {
        Member sender = Member.of(request);
        return new ClassicExchange(
                GroupRequest.of(exchange, response),
                exchange.apiKey(),
                sender.id().isEmpty() ? new Member(name(response, "MemberId"), sender.reason()) : sender,
                (int) Fields.number(exchange.apiKey() == ApiKeys.JOIN_GROUP ? response : request, "GenerationId", -1),
                identity(exchange, request),
                exchange.apiKey() == ApiKeys.LEAVE_GROUP
                        ? leaving(exchange, request, response)
                        : Fields.structs(response, "Members").stream()
                                .map(Member::of)
                                .toList(),
                exchange.problems().stream().noneMatch(each -> each.kind() == Problem.Kind.TRUNCATED_RESPONSE),
                followsSkippedId);
    }

    private static Identity identity(ExchangeDetails exchange, FieldValues request) {
        if (!request.has("MemberId") || !Fields.string(request, "MemberId").isEmpty()) {
            return Identity.HAS_ID;
        }
        boolean isDynamic = Fields.string(request, "GroupInstanceId").isEmpty();
        return isDynamic && exchange.version() >= MEMBER_ID_REQUIRED_VERSION
                ? Identity.REQUESTS_ID
                : Identity.JOINS_WITHOUT_ID;
    }

    private static List<Member> leaving(ExchangeDetails exchange, FieldValues request, FieldValues response) {
        List<FieldValues> listed = Fields.structs(request, "Members");
        // Before version 3, the request itself names the member. A truncated one may name none.
        boolean isEmptyBatch = request.has("Members") && exchange.problems().isEmpty();
        List<FieldValues> leaving = listed.isEmpty() && !isEmptyBatch ? List.of(request) : listed;
        List<FieldValues> results = Fields.structs(response, "Members");
        List<Member> removed = new ArrayList<>();
        for (int i = 0; i < leaving.size(); i++) {
            if (i >= results.size() || Result.of(results.get(i)) == Result.SUCCESS) {
                removed.add(Member.of(leaving.get(i)));
            }
        }
        return removed;
    }

    /** Returns this exchange as evidence of a rebalance that something else triggered. */
    Trigger asEvidence() {
        return request.asTrigger(Trigger.Cause.NOT_VISIBLE, member.id(), "");
    }

    long estimateBytes() {
        long bytes = request.estimateBytes(member.id(), member.reason()) + MEMBER_BYTES;
        for (Member each : members) {
            bytes += MEMBER_BYTES + each.id().length() + each.reason().length();
        }
        return bytes;
    }
}
