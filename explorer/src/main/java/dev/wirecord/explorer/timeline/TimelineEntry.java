package dev.wirecord.explorer.timeline;

import dev.wirecord.explorer.conversation.ExchangeFacts;
import dev.wirecord.explorer.findings.Tally;
import java.time.Instant;

/**
 * The data of an exchange that stays in memory until the page is written.
 *
 * @param facts the basic properties
 * @param outcome how it ended
 * @param labels its broker, topics, groups and remarks
 * @param frames where its frames were written; empty if they were not
 */
record TimelineEntry(ExchangeFacts facts, Outcome outcome, RowLabels labels, String frames) {

    static final Instant NEVER = Instant.MAX;

    Instant time() {
        return facts.time();
    }

    /** Returns when the response arrived, or {@link #NEVER}. */
    Instant respondedAt() {
        return facts.latency().map(time()::plus).orElse(NEVER);
    }

    Tally.Sample sample() {
        return new Tally.Sample(facts.client(), time());
    }

    boolean hasErrors() {
        return !facts.errors().isEmpty();
    }

    /** Returns whether the exchange has an error or lacks its response. */
    boolean isFailure() {
        return hasErrors() || outcome == Outcome.UNANSWERED;
    }
}
