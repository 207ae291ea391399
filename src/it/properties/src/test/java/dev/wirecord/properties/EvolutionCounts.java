package dev.wirecord.properties;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.properties.Edit.Acceptance;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Counts what {@link EvolutionTest} has tried, so that it cannot pass without having tested anything. */
final class EvolutionCounts {

    /** What happened to an edit or to a value. */
    enum Outcome {
        ACCEPTED,
        ACCEPTED_WITH_NOTE,
        REJECTED_BY_LOCK,
        /** The edited declaration would not compile without a lock either. */
        INVALID,
        /** An accepted edit, with or without a note, whose result is an event. */
        ACCEPTED_IN_EVENT,
        /** An accepted edit with the note for a changed draft. */
        CHANGED_DRAFT,
        /** The locks of two branches merged without a conflict. */
        MERGED_CLEANLY,
        CONFLICT,
        ARRIVED,
        EXPECTED_ERROR,
        KEPT_BYTES,
        /** A value arrived through a program that did not know one of its tags, cases or codes. */
        FORWARDED_UNKNOWN_CONTENT,
        /** The tools agreed with the serde on a value without unknown tags. */
        REWRITTEN,
        REWRITTEN_WITH_UNKNOWN_TAGS,
        REWRITTEN_BY_COMMAND
    }

    private final Map<Outcome, Long> counts = new EnumMap<>(Outcome.class);
    private final Set<Edit> checkedByLock = EnumSet.noneOf(Edit.class);
    private final Set<Edit> accepted = EnumSet.noneOf(Edit.class);
    private int edits;

    /** Counts the edits of one build as one. */
    void add(List<Edit> step, Outcome outcome) {
        edits++;
        add(outcome);
        if (outcome != Outcome.INVALID) {
            checkedByLock.addAll(step);
        }
        if (outcome == Outcome.ACCEPTED || outcome == Outcome.ACCEPTED_WITH_NOTE) {
            accepted.addAll(step);
        }
    }

    void add(Outcome outcome) {
        counts.merge(outcome, 1L, Long::sum);
    }

    long of(Outcome outcome) {
        return counts.getOrDefault(outcome, 0L);
    }

    void assertCoverage() {
        assertEquals(Set.of(), EnumSet.complementOf(EnumSet.copyOf(checkedByLock)), "edits that the lock never saw");
        assertEquals(
                List.of(),
                Stream.of(Edit.values())
                        .filter(edit -> edit.acceptance != Acceptance.NOT_REQUIRED && !accepted.contains(edit))
                        .toList(),
                "compatible edits that were never accepted");
        assertTrue(of(Outcome.ACCEPTED_IN_EVENT) > edits / 10, "too few edits of events: " + this);
        assertTrue(of(Outcome.ARRIVED) > 2 * of(Outcome.EXPECTED_ERROR), "too few values arrived: " + this);
        assertTrue(of(Outcome.KEPT_BYTES) > of(Outcome.ARRIVED) / 10, "too few byte comparisons: " + this);
        assertTrue(of(Outcome.FORWARDED_UNKNOWN_CONTENT) > 0, "no unknown content was forwarded: " + this);
        assertTrue(of(Outcome.REWRITTEN) > of(Outcome.ARRIVED) / 10, "the tools rewrote too few values: " + this);
        assertTrue(of(Outcome.REWRITTEN_WITH_UNKNOWN_TAGS) > 0, "the tools rewrote no unknown tag: " + this);
        assertTrue(of(Outcome.REWRITTEN_BY_COMMAND) > 0, "the command rewrote no value: " + this);
        assertTrue(of(Outcome.CHANGED_DRAFT) > 0, "no draft was changed: " + this);
    }

    void assertMergeCoverage() {
        assertOccurred(Outcome.MERGED_CLEANLY, Outcome.CONFLICT, Outcome.REJECTED_BY_LOCK, Outcome.ARRIVED);
    }

    void assertClassCoverage() {
        assertTrue(of(Outcome.ACCEPTED_IN_EVENT) > edits / 3, "too few edits were accepted: " + this);
        assertOccurred(Outcome.REJECTED_BY_LOCK, Outcome.ARRIVED, Outcome.KEPT_BYTES, Outcome.REWRITTEN);
    }

    void assertAdviceCoverage() {
        assertTrue(of(Outcome.REJECTED_BY_LOCK) > edits / 2, "too little advice was applied: " + this);
        assertOccurred(Outcome.ARRIVED, Outcome.REWRITTEN);
    }

    private void assertOccurred(Outcome... outcomes) {
        for (Outcome outcome : outcomes) {
            assertTrue(of(outcome) > 0, "no edit had the outcome " + outcome + ": " + this);
        }
    }

    @Override
    public String toString() {
        return edits + " edits, " + counts;
    }
}
