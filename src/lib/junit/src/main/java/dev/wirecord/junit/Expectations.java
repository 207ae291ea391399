package dev.wirecord.junit;

import java.util.Set;

/**
 * What a run of a strict sweep must achieve as the clean run has. Topics are given by {@linkplain Identities#key key}.
 *
 * @param atVerify the progress of the groups at the first call of {@code verify}
 * @param atEnd their progress after the test method
 * @param uniqueTopics the topics that had records, and no two equal ones
 */
record Expectations(Identities identities, Progress atVerify, Progress atEnd, Set<String> uniqueTopics) {

    static final Expectations NONE = of(Identities.NONE);

    /**
     * The progress of the groups at one point of a run.
     *
     * @param polled the topics whose groups all kept polling
     * @param committed those of them whose groups had also committed all records
     */
    record Progress(Set<String> polled, Set<String> committed) {
        static final Progress NONE = new Progress(Set.of(), Set.of());
    }

    /** Returns expectations that every run meets. */
    static Expectations of(Identities identities) {
        return new Expectations(identities, Progress.NONE, Progress.NONE, Set.of());
    }
}
