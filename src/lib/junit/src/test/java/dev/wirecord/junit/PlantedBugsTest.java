package dev.wirecord.junit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import dev.wirecord.junit.PrintedRules.Finding;
import dev.wirecord.junit.Sweep.Run;
import dev.wirecord.junit.Sweep.Status;
import dev.wirecord.net.MockBroker;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.ThrowingConsumer;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.opentest4j.AssertionFailedError;

/** The sweep finds each planted bug, and raises no alarm on its corrected version. */
@Tag("slow")
class PlantedBugsTest {

    private static final String FATAL = "Produce #1: fatal error (TOPIC_AUTHORIZATION_FAILED)";

    private static Sweep sweep;

    @BeforeAll
    static void sweepAllApplications() {
        sweep = Sweep.of(Sweep.parallel(24), selectClass(PlantedBugs.class));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "commitBeforeProcessing | fatal error (TOPIC_AUTHORIZATION_FAILED)",
                "ignoredSendFuture      | fatal error (TOPIC_AUTHORIZATION_FAILED)",
                "nonIdempotentProducer  | lost response",
                "applicationLevelRetry  | fatal error after handling",
                "dualWrite              | fatal error (TOPIC_AUTHORIZATION_FAILED)",
                "nonIdempotentHandler   | fenced member"
            })
    void findsTheBugAndAcceptsTheCorrection(String application, String fault) {
        Sweep buggy = sweep.method(application);
        assertEquals(Status.SUCCESSFUL, buggy.run("clean run").status(), buggy::toString);
        List<Run> findings = buggy.with(Status.FAILED).stream()
                .filter(run -> run.name().contains(fault))
                .toList();
        assertFalse(findings.isEmpty(), buggy::toString);
        findings.forEach(run -> assertInstanceOf(AssertionFailedError.class, run.cause(), run::toString));

        Sweep corrected = sweep.method(application + "Corrected");
        assertEquals(List.of(), corrected.with(Status.FAILED));
        assertEquals(List.of(), corrected.with(Status.SKIPPED));
        assertEquals(List.of(), sweep.containerFailures());
        assertTrue(
                corrected.names(Status.SUCCESSFUL).stream().anyMatch(name -> name.contains(fault)),
                corrected::toString);
    }

    @Test
    void printedRulesReproduceTheBugs(@TempDir Path directory) throws Exception {
        PlantedBugs bugs = new PlantedBugs();
        List<Finding> findings = List.of(
                finding("commitBeforeProcessing", FATAL, bugs::commitBeforeProcessing),
                finding("ignoredSendFuture", FATAL, bugs::ignoredSendFuture),
                finding("nonIdempotentProducer", "Produce #2: lost response", bugs::nonIdempotentProducer),
                finding(
                        "applicationLevelRetry",
                        "Produce #1: fatal error after handling (UNKNOWN_SERVER_ERROR)",
                        bugs::applicationLevelRetry),
                finding("dualWrite", FATAL, bugs::dualWrite),
                finding("nonIdempotentHandler", "OffsetCommit #1: fenced member", bugs::nonIdempotentHandler));

        assertEquals(
                findings.stream().map(finding -> finding.run().causeMessage()).toList(),
                PrintedRules.replay(findings, directory));
    }

    private static Finding finding(String application, String run, ThrowingConsumer<MockBroker> test) {
        return new Finding(sweep.method(application).run(run), test);
    }
}
