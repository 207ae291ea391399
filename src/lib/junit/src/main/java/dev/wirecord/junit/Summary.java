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
        NO_EFFECT("did not take effect"),
        FAILED("failed"),
        ABORTED("aborted"),
        LATE("took effect only after the assertions"),
        NEVER_FIRED("never fired");

        private final String description;

        Result(String description) {
            this.description = description;
        }
    }

    private final String test;
    private final FaultSweep sweep;
    private final Plan plan;
    private final Map<Fault, Result> results = new HashMap<>();
    private final Map<Fault, String> ineffective = new HashMap<>();
    private final Set<Fault> fired = new HashSet<>();
    private final Set<String> coveredPairs = new HashSet<>();
    private final MissedDuplicates duplicates = new MissedDuplicates();
    private final Set<Fault> withLateRecords = new HashSet<>();

    Summary(String test, FaultSweep sweep, Plan plan) {
        this.sweep = sweep;
        this.test = test;
        this.plan = plan;
    }

    synchronized void add(Fault fault, Result result, boolean hasFired, boolean hasHitOtherTopic) {
        results.put(fault, result);
        if (hasFired) {
            fired.add(fault);
        }
        if (hasFired && !hasHitOtherTopic && result != Result.LATE && !ineffective.containsKey(fault)) {
            coveredPairs.add(fault.pair());
        }
    }

    /** Notes why a fault covers nothing. Call it before {@link #add}. */
    synchronized void addIneffective(Fault fault, String reason) {
        ineffective.put(fault, reason);
    }

    /** Notes the duplicate writes of a run whose assertions have passed. */
    synchronized void addDuplicates(Fault fault, DuplicateCheck.Result found, String reproduction) {
        duplicates.add(fault, found, reproduction);
    }

    /** Notes that records were written or delivered after the test method of a run had returned. */
    synchronized void addLateRecords(Fault fault) {
        withLateRecords.add(fault);
    }

    /**
     * Prints the summary. Build tools show the output of passed tests, but not their report entries.
     *
     * @throws AssertionError if the assertions have missed a duplicate, or no fault has fired: builds do not notice aborted runs
     */
    @Override
    public synchronized void close() {
        if (results.isEmpty()) {
            return;
        }
        System.out.println(text());
        duplicates.check(plan.faults());
        if (sweep.strict()
                && !fired.isEmpty()
                && results.size() == plan.faults().size()
                && fired.stream().allMatch(fault -> results.get(fault) == Result.LATE)) {
            throw new AssertionError("Every fault in the sweep of " + test + " took effect only after the assertions."
                    + " Call kafka.verify() before them to wait for the clients");
        }
        if (fired.isEmpty() && !results.containsValue(Result.FAILED)) {
            throw new AssertionError("No fault fired in the sweep of " + test + ", so it has tested nothing."
                    + " Make every run send the requests of the clean run: reset the application's state between runs,"
                    + " and do not let the test's own rules respond to all of them");
        }
    }

    private String text() {
        StringBuilder text = new StringBuilder(
                "Fault sweep of %s: %d of %d faults fired, covering %d of %d pairs of API and fault kind per topic"
                        .formatted(
                                test,
                                fired.size(),
                                plan.faults().size() + plan.leftOut(),
                                coveredPairs.size(),
                                plan.pairs()));
        for (Result result : Result.values()) {
            List<String> names = names(fault -> results.get(fault) == result);
            if (!names.isEmpty()) {
                text.append("\n  ").append(names.size()).append(' ').append(result.description);
                text.append(result == Result.PASSED ? "" : ": " + String.join("; ", names));
                plan.faults().stream()
                        .filter(fault -> results.get(fault) == result && ineffective.containsKey(fault))
                        .map(ineffective::get)
                        .distinct()
                        .forEach(reason -> text.append("\n    ").append(reason));
            }
        }
        if (plan.leftOut() > 0) {
            text.append("\n  ").append(plan.leftOut()).append(" left out. ").append(plan.reason());
        }
        Set<String> testClients = plan.baseline().expectations().identities().testClients();
        if (!testClients.isEmpty()) {
            text.append("\n  No faults for the test's own clients, created at ")
                    .append(ClientOrigins.describe(testClients));
        }
        if (!sweep.strict()) {
            text.append("\n  Left out with strict = false: ")
                    .append(sweep.fatalErrors() ? "" : "fatal errors, ")
                    .append("rebalances, lost acks=1 records,")
                    .append(" and the checks for stalled groups and missed duplicates");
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
