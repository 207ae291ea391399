package dev.wirecord.net.mock.group.consumer;

import dev.wirecord.kafka.ConsumerGroupHeartbeatRequest;
import dev.wirecord.net.internal.re2j.Pattern;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The topic subscription of a member. */
final class Subscription {

    static final Subscription NONE = new Subscription(Set.of(), "");

    private final Set<String> names;
    private final String regex;
    private final @Nullable Pattern pattern;

    /**
     * Creates a subscription.
     *
     * @param names the topic names
     * @param regex a pattern for further topics; empty for none
     */
    Subscription(Set<String> names, String regex) {
        this.names = names;
        this.regex = regex;
        this.pattern = regex.isEmpty() ? null : Pattern.compile(regex);
    }

    /** Returns the new subscription in a heartbeat; empty if it carries none. */
    static Optional<Subscription> of(ConsumerGroupHeartbeatRequest request, Subscription before) {
        if (request.subscribedTopicNames() == null && request.subscribedTopicRegex() == null) {
            return Optional.empty();
        }
        return Optional.of(new Subscription(
                request.subscribedTopicNames() == null ? before.names : Set.copyOf(request.subscribedTopicNames()),
                request.subscribedTopicRegex() == null ? before.regex : request.subscribedTopicRegex()));
    }

    Set<String> names() {
        return names;
    }

    String regex() {
        return regex;
    }

    boolean includes(String topic) {
        return names.contains(topic)
                || (pattern != null && pattern.matcher(topic).matches());
    }

    boolean isSame(Subscription other) {
        return names.equals(other.names) && regex.equals(other.regex);
    }
}
