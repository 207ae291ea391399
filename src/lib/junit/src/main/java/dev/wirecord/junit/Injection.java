package dev.wirecord.junit;

import java.util.Optional;
import java.util.Set;

/** Injects one fault into a mock. Implementations are thread-safe. */
interface Injection {

    /** Adds the rules of the fault. */
    void install(SweptMock mock);

    /** Ends the effects of the fault that are not rules. */
    default void stop() {}

    boolean hasFired();

    /** Returns whether the clients have felt the fault. */
    default boolean hasTakenEffect() {
        return hasFired();
    }

    /** Returns why the fault has tested nothing although it has fired, and the setting that would help. */
    default Optional<String> whyIneffective() {
        return Optional.empty();
    }

    /** Returns the ids of the clients that the fault has hit. */
    Set<String> hitClients();

    /** Returns whether the fault has hit another topic than in the clean run. */
    boolean hasHitOtherTopic();

    /** Returns how to reproduce the fault, once it has fired. */
    String reproduction();
}
