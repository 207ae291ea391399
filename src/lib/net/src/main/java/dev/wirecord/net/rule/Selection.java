package dev.wirecord.net.rule;

import dev.wirecord.conversation.KafkaError;
import dev.wirecord.net.internal.Action;
import dev.wirecord.net.internal.RuleInput;
import dev.wirecord.schema.EntityType;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The selectors of a rule other than its conditions, and its count of calls. The lock of the {@link Rules} guards it; selectors
 * do not change once the rule is active.
 */
final class Selection {

    private final Set<String> topics = new LinkedHashSet<>();
    private final Set<String> groups = new LinkedHashSet<>();
    private @Nullable String client;
    private int onCall;
    private int times;
    private @Nullable Duration period;

    private long calls;
    private long startNanos;

    void addTopic(String name) {
        topics.add(name);
    }

    void addGroup(String id) {
        groups.add(id);
    }

    void client(String id) {
        if (client != null) {
            throw new IllegalStateException(
                    "forClient was already called, and a request has only one client id: add one rule for each client");
        }
        client = id;
    }

    void onCall(int call) {
        onCall = call;
    }

    void times(int count) {
        times = count;
    }

    void during(Duration duration) {
        period = duration;
    }

    boolean hasTopics() {
        return !topics.isEmpty();
    }

    /** Returns whether a request is from the selected client, and has the selected topics and groups. */
    boolean matches(RuleInput request, RequestContext context) {
        return (client == null || client.equals(context.clientId()))
                && (groups.isEmpty() || request.names(EntityType.GROUP_ID).containsAll(groups))
                && (topics.isEmpty() || request.names(EntityType.TOPIC_NAME).containsAll(topics));
    }

    /** Counts a matching request, and returns whether the rule applies to it. */
    boolean count() {
        calls++;
        long index = calls - Math.max(onCall, 1);
        if (index == 0) {
            startNanos = System.nanoTime();
            return true;
        }
        if (period == null) {
            return index > 0 && (times > 0 ? index < times : onCall == 0);
        }
        return index > 0
                && (times == 0 || index < times)
                && System.nanoTime() - startNanos < TimeUnit.NANOSECONDS.convert(period);
    }

    /** Creates the action that fails the selected topics, else the selected groups, else the whole request. */
    <Q, R> Action<Q, R> failure(KafkaError error, boolean isAfterHandling) {
        return new Action.Fail<>(error, Set.copyOf(topics), Set.copyOf(groups), isAfterHandling);
    }

    /** Returns the selectors as they were written, each after a comma, and the count. */
    @Override
    public String toString() {
        StringBuilder text = new StringBuilder();
        topics.forEach(name -> text.append(", forTopic(\"").append(name).append("\")"));
        groups.forEach(id -> text.append(", forGroup(\"").append(id).append("\")"));
        return text
                + (client == null ? "" : ", forClient(\"" + client + "\")")
                + (onCall == 0 ? "" : ", onCall(" + onCall + ")")
                + (times == 0 ? "" : ", times(" + times + ")")
                + (period == null ? "" : ", during(" + period + ")")
                + ", which has seen " + calls + (calls == 1 ? " request" : " requests");
    }
}
