package dev.wirecord.junit;

import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.junit.platform.engine.DiscoverySelector;
import org.junit.platform.engine.TestDescriptor;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.UniqueId;
import org.junit.platform.testkit.engine.EngineExecutionResults;
import org.junit.platform.testkit.engine.EngineTestKit;
import org.junit.platform.testkit.engine.Execution;
import org.junit.platform.testkit.engine.TerminationInfo;

/** The results of test classes that ran in a JUnit engine of their own. */
record Sweep(List<Run> runs, Map<UniqueId, String> failedContainers, String output) {

    enum Status {
        SUCCESSFUL,
        ABORTED,
        FAILED,
        SKIPPED
    }

    /** One invocation; its message is that of the exception, or the reason for skipping. */
    record Run(
            UniqueId id,
            String method,
            String name,
            Status status,
            String message,
            @Nullable Throwable thrown) {
        /** Returns what the test itself threw in a run with a fault. */
        Throwable cause() {
            return Objects.requireNonNull(Objects.requireNonNull(thrown).getCause());
        }

        String causeMessage() {
            return String.valueOf(cause().getMessage());
        }

        @Override
        public String toString() {
            return method + " " + name + " " + status + " " + message;
        }
    }

    static Sweep of(Class<?> testClass) {
        return of(Map.of(), selectClass(testClass));
    }

    static Sweep of(Map<String, String> config, DiscoverySelector... selectors) {
        PrintStream original = System.out;
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        System.setOut(new PrintStream(output, true, StandardCharsets.UTF_8));
        EngineExecutionResults results;
        try {
            results = EngineTestKit.engine("junit-jupiter")
                    .configurationParameters(config)
                    .selectors(selectors)
                    .execute();
        } finally {
            System.setOut(original);
        }
        return new Sweep(
                results.testEvents().executions().stream().map(Sweep::run).toList(),
                results.containerEvents().failed().stream()
                        .collect(Collectors.toMap(
                                event -> event.getTestDescriptor().getUniqueId(),
                                event -> event.getRequiredPayload(TestExecutionResult.class)
                                        .getThrowable()
                                        .map(Throwable::getMessage)
                                        .orElse(""))),
                output.toString(StandardCharsets.UTF_8).replace(System.lineSeparator(), "\n"));
    }

    /** Returns the config that makes all classes and methods concurrent by default. */
    static Map<String, String> parallel(int threads) {
        return Map.of(
                "junit.jupiter.execution.parallel.enabled", "true",
                "junit.jupiter.execution.parallel.mode.default", "concurrent",
                "junit.jupiter.execution.parallel.config.strategy", "fixed",
                "junit.jupiter.execution.parallel.config.fixed.parallelism", String.valueOf(threads));
    }

    private static Run run(Execution execution) {
        TestDescriptor test = execution.getTestDescriptor();
        String method =
                test.getParent().map(TestDescriptor::getDisplayName).orElse("").replaceFirst("\\(.*", "");
        TerminationInfo end = execution.getTerminationInfo();
        if (end.skipped()) {
            return new Run(
                    test.getUniqueId(), method, test.getDisplayName(), Status.SKIPPED, end.getSkipReason(), null);
        }
        Throwable thrown = end.getExecutionResult().getThrowable().orElse(null);
        return new Run(
                test.getUniqueId(),
                method,
                test.getDisplayName(),
                Status.valueOf(end.getExecutionResult().getStatus().name()),
                thrown == null ? "" : String.valueOf(thrown.getMessage()),
                thrown);
    }

    Sweep method(String name) {
        return where(":" + name + "(");
    }

    Sweep only(Class<?> testClass) {
        return where("[class:" + testClass.getName() + "]");
    }

    private Sweep where(String idPart) {
        Map<UniqueId, String> containers = new HashMap<>(failedContainers);
        containers.keySet().removeIf(id -> !id.toString().contains(idPart));
        return new Sweep(
                runs.stream()
                        .filter(run -> run.id().toString().contains(idPart))
                        .toList(),
                containers,
                output);
    }

    List<String> containerFailures() {
        return List.copyOf(failedContainers.values());
    }

    List<Run> with(Status status) {
        return runs.stream().filter(run -> run.status() == status).toList();
    }

    List<String> names() {
        return runs.stream().map(Run::name).toList();
    }

    List<String> names(Status status) {
        return with(status).stream().map(Run::name).toList();
    }

    Run run(String name) {
        return runs.stream()
                .filter(run -> run.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new AssertionError("No run \"" + name + "\" in\n" + this));
    }

    @Override
    public String toString() {
        return runs.stream().map(Run::toString).collect(Collectors.joining("\n")) + "\n" + containerFailures();
    }
}
