package dev.wirecord.junit;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The duplicate writes that the assertions of a sweep cannot have seen. They are judged after the last run, because any run can
 * show that the test accepts duplicates in a topic, as for at-least-once delivery. Not thread-safe.
 */
final class MissedDuplicates {

    private record Missed(Map<String, Duplicate> byTopic, String reproduction) {}

    private final Set<String> acceptedTopics = new HashSet<>();
    private final Map<Fault, Missed> missed = new HashMap<>();

    /** Adds the duplicates of a run whose assertions have passed. */
    void add(Fault fault, DuplicateCheck.Result found, String reproduction) {
        acceptedTopics.addAll(found.seen());
        missed.put(fault, new Missed(new HashMap<>(found.missed()), reproduction));
    }

    /** Throws an {@link AssertionError} for the first of the faults with a duplicate that the test may not accept. */
    void check(List<Fault> faults) {
        missed.values().forEach(run -> run.byTopic().keySet().removeAll(acceptedTopics));
        missed.values().removeIf(run -> run.byTopic().isEmpty());
        List<Fault> found = faults.stream().filter(missed::containsKey).toList();
        if (found.isEmpty()) {
            return;
        }
        Missed first = Objects.requireNonNull(missed.get(found.get(0)));
        Duplicate duplicate = first.byTopic().values().iterator().next();
        throw new AssertionError("The assertions cannot have seen a duplicate write after "
                + found.stream().map(Fault::name).collect(Collectors.joining("; "))
                + "\nThe record at " + duplicate.copy() + " repeats the one at " + duplicate.original() + "."
                + " If duplicates are acceptable, call kafka.verify() before the test reads the topic, so that it sees them.\n"
                + first.reproduction());
    }
}
