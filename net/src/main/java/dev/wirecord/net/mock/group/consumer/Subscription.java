package dev.wirecord.net.mock.group.consumer;

import dev.wirecord.kafka.ConsumerGroupHeartbeatRequest;
import dev.wirecord.net.internal.re2j.Pattern;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Which topics a member wants to read. */
final class Subscription {

    static final Subscription NONE = new Subscription(Set.of(), "");

    private final Set<String> names;
    private final String regex;
    private final @Nullable Pattern pattern;

    /**
     * A subscription to topics.
     *
     * @param names their names
     * @param regex a pattern for names of further topics; empty for none
     */
    Subscription(Set<String> names, String regex) {
        this.names = names;
        this.regex = regex;
        this.pattern = regex.isEmpty() ? null : Pattern.compile(regex);
    }

    /** What a member reads from now on; empty when it does not say. */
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
