package dev.wirecord.junit;

/** Injects one fault into a mock. Implementations are thread-safe. */
interface Injection {

    /** Adds the rules of the fault. */
    void install(SweptMock mock);

    boolean hasFired();

    /** Returns whether the fault has hit another topic than in the clean run. */
    boolean hasHitOtherTopic();

    /** Returns how to reproduce the fault, once it has fired. */
    String reproduction();
}
