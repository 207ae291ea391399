package dev.wirecord.net.internal;

import dev.wirecord.conversation.KafkaError;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The result of looking up topic ids.
 *
 * @param names has the ids that have resolved, and can have others that were not looked up
 * @param errors has the ids that are denied or hidden, or whose lookup has {@linkplain #FAILED failed}
 * @param failure the cause, if the lookup of any id has failed
 */
public record ResolvedIds(
        Map<UUID, String> names,
        Map<UUID, KafkaError> errors,
        @Nullable Throwable failure) {

    /** The error of an id about which nothing is known, because its lookup has failed. */
    public static final KafkaError FAILED = KafkaError.UNKNOWN_SERVER_ERROR;

    /** Creates a result without errors. */
    public static ResolvedIds of(Map<UUID, String> names) {
        return new ResolvedIds(names, Map.of(), null);
    }

    /** Returns the name of an id, or null if it has an {@linkplain #errorOf error}. */
    public @Nullable String nameOf(UUID id) {
        return errors.containsKey(id) ? null : names.get(id);
    }

    /** Returns why an id has no name. */
    public KafkaError errorOf(UUID id) {
        return errors.getOrDefault(id, KafkaError.UNKNOWN_TOPIC_ID);
    }
}
