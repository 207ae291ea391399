package dev.wirecord.net.filter;

import dev.wirecord.conversation.ApiKeys;
import dev.wirecord.frame.ResponseFrame;
import dev.wirecord.kafka.ConsumerGroupHeartbeatRequest;
import dev.wirecord.kafka.ConsumerGroupHeartbeatResponse;
import dev.wirecord.kafka.ConsumerGroupHeartbeatResponseBuilder;
import dev.wirecord.kafka.ShareGroupHeartbeatRequest;
import dev.wirecord.kafka.ShareGroupHeartbeatResponse;
import dev.wirecord.kafka.ShareGroupHeartbeatResponseBuilder;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The last heartbeat response from whose assignment a topic was dropped. The coordinator sends an assignment only once, so it is
 * added to the member's next response and authorized again. Thread-safe.
 */
final class WithheldAssignment {

    private record Withheld(List<Object> member, Object response) {}

    private @Nullable Withheld withheld;

    static boolean isHeartbeat(Request request) {
        return request.isKafkaApi(ApiKeys.CONSUMER_GROUP_HEARTBEAT)
                || request.isKafkaApi(ApiKeys.SHARE_GROUP_HEARTBEAT);
    }

    /** Notes a response before topics are dropped from it. */
    synchronized void set(Request request, Response response) {
        Request plain = request.withCatalog();
        withheld = new Withheld(memberOf(plain), response.with(plain).body());
    }

    /** Moves the noted assignment into a response to the same member, unless that has a newer one. */
    synchronized Response moveInto(Request request, Response response) {
        Withheld earlier = withheld;
        if (earlier == null || !response.hasBody()) {
            return response;
        }
        Request plain = request.withCatalog();
        if (!earlier.member().equals(memberOf(plain))) {
            return response;
        }
        ResponseFrame<?> frame = response.with(plain).decode();
        Object completed = null;
        if (frame.body() instanceof ConsumerGroupHeartbeatResponse now
                && earlier.response() instanceof ConsumerGroupHeartbeatResponse before) {
            completed = now.assignment() != null || now.errorCode() != 0 || now.memberEpoch() < 0
                    ? null
                    : ConsumerGroupHeartbeatResponseBuilder.from(now)
                            .assignment(before.assignment())
                            .build();
        } else if (frame.body() instanceof ShareGroupHeartbeatResponse now
                && earlier.response() instanceof ShareGroupHeartbeatResponse before) {
            completed = now.assignment() != null || now.errorCode() != 0 || now.memberEpoch() < 0
                    ? null
                    : ShareGroupHeartbeatResponseBuilder.from(now)
                            .assignment(before.assignment())
                            .build();
        }
        // After an error the client sends a full heartbeat, to which the coordinator responds with the assignment.
        withheld = null;
        return completed == null
                ? response
                : Response.encode(plain, frame.header(), completed).with(request);
    }

    private static List<Object> memberOf(Request heartbeat) {
        Object body = heartbeat.body();
        if (body instanceof ConsumerGroupHeartbeatRequest consumer) {
            return List.of(heartbeat.apiKey(), consumer.groupId(), consumer.memberId());
        }
        ShareGroupHeartbeatRequest share = (ShareGroupHeartbeatRequest) body;
        return List.of(heartbeat.apiKey(), share.groupId(), share.memberId());
    }
}
