package dev.wirecord.net.filter;

import java.util.Map;
import java.util.UUID;

/** Fails the stage of {@link FilterContext#topicNames} if a later filter fails on its Metadata request. */
final class TopicLookupException extends RuntimeException {

    private static final long serialVersionUID = 1;

    private final transient Map<UUID, String> cached;

    TopicLookupException(Map<UUID, String> cached, Throwable cause) {
        super("cannot resolve topic ids", cause);
        this.cached = cached;
    }

    /** Returns the names that needed no lookup. */
    Map<UUID, String> cached() {
        return cached;
    }
}
