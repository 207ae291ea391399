package dev.wirecord.junit;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.junit.jupiter.api.extension.ExtensionContext;

/** The results of a sweep's runs. JUnit's store closes it after the last run, also with concurrent runs. Thread-safe. */
@SuppressWarnings("deprecation") // JUnit before 5.13 closes only a CloseableResource
final class Summary implements AutoCloseable, ExtensionContext.Store.CloseableResource {

    /** The end of a run with a fault. */
    enum Result {
        PASSED("passed"),
        REPORTED_ERROR("passed by throwing the fatal error"),
        FAILED("failed"),
        ABORTED("aborted"),
        NEVER_FIRED("never fired");

        private final String description;

        Result(String description) {
            this.description = description;
        }
    }

    private final String test;
    private final Plan plan;
    private final Map<Fault, Result> results = new HashMap<>();
    private final Set<Fault> fired = new HashSet<>();
    private final Set<Fault> withLateRecords = new HashSet<>();

    Summary(String test, Plan plan) {
        this.test = test;
        this.plan = plan;
    }

    synchronized void add(Fault fault, Result result, boolean hasFired) {
        results.put(fault, result);
        if (hasFired) {
            fired.add(fault);
        }
    }

    /** Notes that records were written or delivered after the test method of a run had returned. */
    synchronized void addLateRecords(Fault fault) {
        withLateRecords.add(fault);
    }

    /**
     * Prints the summary. Build tools show the output of passed tests, but not their report entries.
     *
     * @throws AssertionError if no fault has fired, because builds do not notice aborted runs
     */
    @Override
    public synchronized void close() {
        if (results.isEmpty()) {
            return;
        }
        System.out.println(text());
        if (fired.isEmpty() && !results.containsValue(Result.FAILED)) {
            throw new AssertionError("No fault fired in the sweep of " + test + ", so it has tested nothing."
                    + " Make every run send the requests of the clean run: reset the application's state between runs,"
                    + " and do not let the test's own rules respond to all of them");
        }
    }

    private String text() {
        StringBuilder text = new StringBuilder(
                "Fault sweep of %s: %d of %d faults fired, covering %d of %d pairs of API and fault kind"
                        .formatted(
                                test,
                                fired.size(),
                                plan.faults().size() + plan.leftOut(),
                                fired.stream().map(Fault::pair).distinct().count(),
                                plan.pairs()));
        for (Result result : Result.values()) {
            List<String> names = names(fault -> results.get(fault) == result);
            if (!names.isEmpty()) {
                text.append("\n  ").append(names.size()).append(' ').append(result.description);
                text.append(result == Result.PASSED ? "" : ": " + String.join("; ", names));
            }
        }
        if (plan.leftOut() > 0) {
            text.append("\n  ").append(plan.leftOut()).append(" left out. ").append(plan.reason());
        }
        if (!withLateRecords.isEmpty()) {
            text.append("\n  Warning: records were written or delivered after the test method returned: ")
                    .append(String.join("; ", names(withLateRecords::contains)))
                    .append("\n    The assertions may have missed a duplicate.")
                    .append(" Call kafka.verify() before them to wait for the clients.");
        }
        return text.toString();
    }

    private List<String> names(Predicate<Fault> filter) {
        return plan.faults().stream().filter(filter).map(Fault::name).toList();
    }
}
