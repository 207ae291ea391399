package dev.wirecord.net.filter;

import dev.wirecord.conversation.ApiKeys;
import dev.wirecord.error.KafkaCodecException;
import dev.wirecord.plan.FieldPlan;
import dev.wirecord.plan.FrameCursor;
import dev.wirecord.plan.MessagePlan;
import dev.wirecord.schema.ScalarType;
import java.util.List;

/** Reads how long the requests of one connection allow a broker to wait. Thread-safe. */
final class RequestTimeouts {

    /** In order of precedence. Only JoinGroup v0 falls back to its session timeout, as on a broker. */
    private static final List<String> FIELDS =
            List.of("maxWaitMs", "rebalanceTimeoutMs", "timeoutMs", "sessionTimeoutMs");

    private final boolean isEnabled;

    private volatile int rebalanceTimeoutMs;

    RequestTimeouts(boolean isEnabled) {
        this.isEnabled = isEnabled;
    }

    /** Returns whether the chain has {@link FilterChain#withRequestTimeouts}. */
    boolean isEnabled() {
        return isEnabled;
    }

    /** Returns the milliseconds to add to the chain's timeout. Call it for each request of the client, in order. */
    int extensionMs(Request request) {
        if (request.isKafkaApi(ApiKeys.JOIN_GROUP)) {
            rebalanceTimeoutMs = read(request);
        }
        return isEnabled ? statedMs(request) : 0;
    }

    /** Returns the timeout that a request states, or 0. SyncGroup has none, but is part of its JoinGroup's rebalance. */
    int statedMs(Request request) {
        return request.isKafkaApi(ApiKeys.SYNC_GROUP) ? rebalanceTimeoutMs : read(request);
    }

    private static int read(Request request) {
        if (request.isCustom()) {
            return 0;
        }
        try {
            MessagePlan plan =
                    MessagePlan.of(request.codecs().guards().byName().request(request.apiKey()), request.apiVersion());
            List<FieldPlan> fields = plan.body().fields();
            for (String name : FIELDS) {
                for (FieldPlan field : fields) {
                    // Kafka's schemas have both TimeoutMs and timeoutMs.
                    if (field.schema().name().equalsIgnoreCase(name) && field.valueType() == ScalarType.INT32) {
                        FrameCursor body = plan.openFrame(request.frame());
                        FrameCursor value = plan.body().find(body, body.position(), field);
                        return value == null ? 0 : Math.max(value.readInt32(), 0);
                    }
                }
            }
            return 0;
        } catch (KafkaCodecException e) {
            // Whoever decodes the request rejects it.
            return 0;
        }
    }
}
