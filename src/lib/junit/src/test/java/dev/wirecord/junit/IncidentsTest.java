package dev.wirecord.junit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import dev.wirecord.junit.Sweep.Status;
import dev.wirecord.junit.incidents.Incidents;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A strict sweep finds the bugs of public incidents with ordinary tests, and accepts their corrections. */
@Tag("slow")
class IncidentsTest {

    private static Sweep sweep;

    @BeforeAll
    static void sweepAllApplications() {
        sweep = Sweep.of(
                Sweep.parallel(24), selectClass(Incidents.Buggy.class), selectClass(Incidents.Corrected.class));
    }

    private static Sweep of(Class<?> version, String application) {
        return sweep.only(version).method(application);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "diesOfAFailedCommit       | fenced member           | Its consumer has stopped polling",
                "diesOfARebalance          | REBALANCE_IN_PROGRESS   | ",
                "countsARedelivery         | after delivery          | expected: <35> but was: <52>",
                "keepsItsBuffer            | after delivery          | expected: <[17, 18]> but was: <[17, 17",
                "stopsCommitting           | after delivery          | keeps polling, but does not commit",
                "ignoresAFailedSend        | fatal error             | ConditionTimeoutException",
                "doesNotRewind             | fatal error             | ",
                "losesAnAcknowledgedRecord | after acknowledgement   | ConditionTimeoutException"
            })
    void findsTheBug(String application, String fault, @Nullable String message) {
        Sweep buggy = of(Incidents.Buggy.class, application);

        assertTrue(
                buggy.with(Status.FAILED).stream()
                        .anyMatch(run -> run.name().contains(fault)
                                && run.message().contains("To reproduce")
                                && (message == null || run.message().contains(message))),
                buggy::toString);
    }

    /** Whether the test's consumer gets the duplicate with the original is a race. */
    @ParameterizedTest
    @CsvSource({"publishesAgain, after delivery", "retriesWithoutIdempotence, Produce #1: lost response"})
    void findsTheDuplicateWhetherOrNotTheTestSeesIt(String application, String fault) {
        Sweep buggy = of(Incidents.Buggy.class, application);

        assertTrue(
                buggy.names(Status.FAILED).stream().anyMatch(name -> name.contains(fault))
                        || buggy.containerFailures().stream()
                                .anyMatch(failure -> failure.startsWith("The assertions cannot have seen a duplicate")
                                        && failure.contains(fault)),
                buggy::toString);
    }

    @Test
    void acceptsEveryCorrection() {
        Sweep corrected = sweep.only(Incidents.Corrected.class);

        assertEquals(List.of(), corrected.with(Status.FAILED));
        assertEquals(List.of(), corrected.containerFailures());
        assertEquals(
                10,
                corrected.names(Status.SUCCESSFUL).stream()
                        .filter("clean run"::equals)
                        .count());
    }

    @Test
    void theTestsOwnClientsGetNoFaults() {
        List<String> runs = of(Incidents.Corrected.class, "diesOfARebalance").names();

        assertFalse(runs.stream().anyMatch(name -> name.startsWith("Produce")), runs::toString);
        assertTrue(
                sweep.output().contains("No faults for the test's own clients, created at Incidents:"), sweep::output);
    }
}
