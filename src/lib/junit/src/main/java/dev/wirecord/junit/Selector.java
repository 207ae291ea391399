package dev.wirecord.junit;

import dev.wirecord.conversation.KafkaError;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * The requests that a rule counts, and the faults that are plausible for all of them. A selector never uses client ids, member
 * ids, group ids or topic names, because those can differ between runs. It is not modified once {@link FaultTable} has built it.
 *
 * @param <Q> the record of the request
 */
final class Selector<Q> {

    private final Class<Q> type;
    private final Set<FaultKind> kinds = EnumSet.noneOf(FaultKind.class);
    private final Map<FaultKind, KafkaError> errors = new EnumMap<>(FaultKind.class);
    private String qualifier = "";
    private String conditionSource = "";
    private Predicate<Q> condition = request -> true;

    Selector(Class<Q> type) {
        this.type = type;
    }

    /**
     * Restricts the selector.
     *
     * @param newQualifier distinguishes it from other selectors of the API; may be empty if there are none
     * @param source the body of the condition as Java source, for the printed rule
     */
    Selector<Q> where(String newQualifier, String source, Predicate<Q> newCondition) {
        qualifier = newQualifier;
        conditionSource = source;
        condition = newCondition;
        return this;
    }

    /** Adds faults that need no error code. */
    Selector<Q> with(FaultKind... newKinds) {
        kinds.addAll(Set.of(newKinds));
        return this;
    }

    /** Adds a fault with the error code that the client gets. */
    Selector<Q> with(FaultKind kind, KafkaError error) {
        errors.put(kind, error);
        return with(kind);
    }

    /** Adds the usual faults: an error before handling, once or as an outage, and a lost response. */
    Selector<Q> failsWith(KafkaError error) {
        return with(FaultKind.ERROR, error).with(FaultKind.OUTAGE, error).with(FaultKind.LOST_RESPONSE);
    }

    /** Adds the faults that fail a send. */
    Selector<Q> withFatalErrors() {
        return with(FaultKind.FATAL_ERROR, FatalErrors.BEFORE_HANDLING)
                .with(FaultKind.FATAL_ERROR_AFTER_HANDLING, FatalErrors.AFTER_HANDLING);
    }

    Class<Q> type() {
        return type;
    }

    String api() {
        return type.getSimpleName().replaceFirst("Request$", "");
    }

    /** Returns the unique name, such as {@code "Produce (acks=1)"}. */
    String name() {
        return qualifier.isEmpty() ? api() : api() + " (" + qualifier + ")";
    }

    Set<FaultKind> kinds() {
        return kinds;
    }

    Optional<KafkaError> error(FaultKind kind) {
        return Optional.ofNullable(errors.get(kind));
    }

    boolean matches(Object request) {
        return type.isInstance(request) && condition.test(type.cast(request));
    }

    /** Returns the start of a rule for these requests as Java source. */
    String source() {
        return "kafka.on(" + type.getSimpleName() + ".class)"
                + (conditionSource.isEmpty() ? "" : "\n        .where(request -> " + conditionSource + ")");
    }
}
