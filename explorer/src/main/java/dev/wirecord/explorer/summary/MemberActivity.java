package dev.wirecord.explorer.summary;

import dev.wirecord.conversation.ApiKeys;
import dev.wirecord.explorer.summary.GroupRequest.Result;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** The latest exchange and the heartbeat interval of a classic group's member, which tell whether it rejoins on its own initiative. */
final class MemberActivity {

    /** Timers jitter, so a heartbeat counts as due after this percentage of the shortest interval seen. */
    private static final int DUE_PERCENT = 90;

    private Instant lastTime = Instant.MIN;
    private boolean wasHeartbeat;
    private Instant lastRequestTime = Instant.MIN;
    private @Nullable Duration interval;
    private @Nullable Trigger notification;

    void add(ClassicExchange exchange) {
        GroupRequest request = exchange.request();
        boolean isHeartbeat = exchange.apiKey() == ApiKeys.HEARTBEAT;
        if (isHeartbeat && wasHeartbeat) {
            Duration elapsed = Duration.between(lastRequestTime, request.time());
            interval = interval == null || elapsed.compareTo(interval) < 0 ? elapsed : interval;
        }
        boolean mayNotify = request.result() == Result.REBALANCE_IN_PROGRESS || request.result() == Result.UNKNOWN;
        notification =
                mayNotify && (isHeartbeat || exchange.apiKey() == ApiKeys.SYNC_GROUP) ? exchange.asEvidence() : null;
        wasHeartbeat = isHeartbeat && request.result() == Result.SUCCESS;
        lastRequestTime = request.time();
        lastTime = request.responseTime();
    }

    /** Returns when the latest exchange ended. */
    Instant lastTime() {
        return lastTime;
    }

    /** Returns the latest exchange if its response was REBALANCE_IN_PROGRESS, or is missing and may have been. */
    @Nullable Trigger notification() {
        return notification;
    }

    /** Returns whether the member may have sent a request between the latest exchange and a time. */
    boolean wasRequestDue(Instant time) {
        // A SyncGroup follows a JoinGroup at once, and the first heartbeat does not wait a full interval in every
        // client.
        return !wasHeartbeat
                || interval == null
                || !time.isBefore(lastRequestTime.plus(interval.dividedBy(100).multipliedBy(DUE_PERCENT)));
    }
}
