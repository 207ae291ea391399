package dev.wirecord.explorer.summary;

import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** One rebalance of a group, as far as the traffic shows it. */
public final class Rebalance {

    private static final int MAX_MISSING_MEMBERS = 3;

    private Trigger trigger;
    private int generation = -1;
    private @Nullable Instant end;
    private List<String> missingMembers = List.of();

    Rebalance(Trigger trigger) {
        this.trigger = trigger;
    }

    /** Replaces the trigger with an earlier one. Exchanges arrive in the order of their responses, so it is often seen late. */
    void offer(Trigger candidate) {
        if (candidate.time().isBefore(trigger.time())) {
            trigger = candidate;
        }
    }

    /** Keeps the trigger only as evidence, because a request that is not in the traffic may have preceded it. */
    void dropCause() {
        trigger = trigger.withoutCause();
    }

    void setGeneration(int generation) {
        this.generation = generation;
    }

    void setEnd(Instant end) {
        // Exchanges of different connections can arrive out of order.
        if (this.end == null || end.isAfter(this.end)) {
            this.end = end.isBefore(trigger.time()) ? trigger.time() : end;
        }
    }

    void setMissingMembers(Collection<String> members) {
        missingMembers = members.stream().limit(MAX_MISSING_MEMBERS).toList();
    }

    /** Returns the request that triggered or revealed the rebalance. */
    public Trigger trigger() {
        return trigger;
    }

    /** Returns the resulting generation or group epoch; -1 if no response shows it. */
    public int generation() {
        return generation;
    }

    /** Returns the time from the trigger to the new assignment; empty if no response shows that. */
    public Optional<Duration> duration() {
        return Optional.ofNullable(end).map(time -> Duration.between(trigger.time(), time));
    }

    /** Returns up to three members of the previous generation that neither left nor rejoined. */
    public List<String> missingMembers() {
        return missingMembers;
    }
}
