package dev.wirecord.junit;

import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.Extension;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.TestTemplateInvocationContext;
import org.junit.jupiter.api.extension.TestTemplateInvocationContextProvider;
import org.junit.platform.commons.support.AnnotationSupport;

/** Provides the invocations of a {@link FaultSweep} method. */
final class FaultSweepExtension implements TestTemplateInvocationContextProvider {

    @Override
    public boolean supportsTestTemplate(ExtensionContext context) {
        return AnnotationSupport.isAnnotated(context.getTestMethod(), FaultSweep.class);
    }

    @Override
    public Stream<TestTemplateInvocationContext> provideTestTemplateInvocationContexts(ExtensionContext context) {
        FaultSweep sweep = AnnotationSupport.findAnnotation(context.getTestMethod(), FaultSweep.class)
                .orElseThrow();
        requirePositive("maxRuns", sweep.maxRuns());
        requirePositive("outageMillis", sweep.outageMillis());
        requirePositive("quietMillis", sweep.quietMillis());
        // A cold JVM is slow, and an application that has just started sends requests that it never sends again.
        CleanRun warmUp = new CleanRun("warm-up run", sweep, () -> Identities.NONE);
        CleanRun clean = new CleanRun("clean run", sweep, warmUp::foundIdentities);
        context.getStore(ExtensionContext.Namespace.create(Unswept.class))
                .put(Unswept.class, new Unswept(List.of(warmUp, clean)));
        // Lazy, because each step depends on the result of the one before it.
        return Stream.<Supplier<Stream<TestTemplateInvocationContext>>>of(
                        () -> Stream.of(warmUp),
                        () -> hasFailed(warmUp, context) ? Stream.empty() : Stream.of(clean),
                        () -> faultRuns(plan(warmUp, clean, context), sweep, context))
                .flatMap(Supplier::get);
    }

    private static boolean hasFailed(CleanRun run, ExtensionContext context) {
        // A test that selects its runs by name may skip the warm-up.
        return run.isSelected() && run.awaitPlan(context.getExecutionMode()).isEmpty() && !run.isSkipped();
    }

    private static void requirePositive(String attribute, long value) {
        if (value <= 0) {
            throw new ExtensionConfigurationException(attribute + " of @FaultSweep must be positive, but was " + value);
        }
    }

    private static Plan plan(CleanRun warmUp, CleanRun clean, ExtensionContext context) {
        PlanFile file = new PlanFile(context);
        if (!clean.isSelected()) {
            return hasFailed(warmUp, context) ? Plan.EMPTY : file.load();
        }
        Optional<Plan> plan = clean.awaitPlan(context.getExecutionMode());
        // Without the warm-up run, the test's own clients are unknown, so the invocations would get other numbers.
        if (warmUp.isSelected()) {
            plan.ifPresent(file::save);
        }
        return plan.orElse(Plan.EMPTY);
    }

    private static Stream<TestTemplateInvocationContext> faultRuns(
            Plan plan, FaultSweep sweep, ExtensionContext context) {
        Summary summary = new Summary(
                context.getRequiredTestClass().getSimpleName() + "."
                        + context.getRequiredTestMethod().getName(),
                sweep,
                plan);
        context.getStore(ExtensionContext.Namespace.create(Summary.class)).put(Summary.class, summary);
        return Stream.concat(
                plan.faults().stream().map(fault -> new FaultRun(fault, sweep, plan.baseline(), summary)),
                plan.leftOut() == 0 ? Stream.empty() : Stream.of(new LeftOut(plan)));
    }

    /**
     * Fails the whole sweep if a run without a fault has failed. Surefire's {@code rerunFailingTestsCount} would otherwise repeat
     * only that invocation, and the build would pass without any fault.
     */
    @SuppressWarnings("deprecation") // JUnit before 5.13 closes only a CloseableResource
    private record Unswept(List<CleanRun> runs) implements AutoCloseable, ExtensionContext.Store.CloseableResource {

        @Override
        public void close() {
            for (CleanRun run : runs) {
                if (run.hasFailed()) {
                    throw new AssertionError("No fault was injected, because the " + run.name()
                            + " failed. A retry of that run alone would test nothing");
                }
            }
        }
    }

    /** A skipped invocation, so that IDEs and test reports show that the sweep is incomplete. */
    private record LeftOut(Plan plan) implements TestTemplateInvocationContext, ExecutionCondition {

        @Override
        public String getDisplayName(int index) {
            return plan.leftOut() + (plan.leftOut() == 1 ? " fault" : " faults") + " left out";
        }

        @Override
        public List<Extension> getAdditionalExtensions() {
            return List.of(this);
        }

        @Override
        public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
            return ConditionEvaluationResult.disabled(plan.reason());
        }
    }
}
