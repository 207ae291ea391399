package dev.wirecord.junit;

import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.AfterTestExecutionCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.LifecycleMethodExecutionExceptionHandler;
import org.junit.jupiter.api.extension.TestExecutionExceptionHandler;
import org.opentest4j.TestAbortedException;

/** An invocation with one fault. It adds the rule to failures, and is aborted if the fault did not fire. */
final class FaultRun extends SweepRun
        implements AfterTestExecutionCallback, TestExecutionExceptionHandler, LifecycleMethodExecutionExceptionHandler {

    private final Fault fault;
    private final FaultRule rule;
    private final Baseline baseline;
    private final Summary summary;
    private volatile boolean hasReportedError;

    FaultRun(Fault fault, FaultSweep sweep, Baseline baseline, Summary summary) {
        super(Duration.ofMillis(sweep.quietMillis()), baseline);
        this.fault = fault;
        this.rule = new FaultRule(fault, Duration.ofMillis(sweep.outageMillis()));
        this.baseline = baseline;
        this.summary = summary;
    }

    @Override
    public String getDisplayName(int index) {
        return fault.name();
    }

    @Override
    void onAttach(SweptMock swept) {
        rule.install(swept);
    }

    /**
     * Warns about records that the test's assertions cannot have seen. They do not fail the run, because correct applications
     * also get redeliveries and write periodic records.
     */
    @Override
    public void afterTestExecution(ExtensionContext context) {
        if (mock().isEmpty()
                || !baseline.becomesQuiet()
                || context.getExecutionException().isPresent()) {
            return;
        }
        ClientActivity activity = mock().orElseThrow().activity();
        long seen = activity.records();
        activity.awaitQuiet(activity.maxWait());
        if (rule.hasFired() && !hasReportedError && activity.records() > Math.max(seen, baseline.records())) {
            summary.addLateRecords(fault);
        }
    }

    @Override
    void onEnd(ExtensionContext context) {
        if (!rule.hasFired() && context.getExecutionException().isEmpty()) {
            throw new TestAbortedException("The fault never fired: " + fault.name()
                    + ". This run sent other requests than the clean run, or the test's own rule responded first");
        }
    }

    @Override
    public void handleTestExecutionException(ExtensionContext context, Throwable failure) throws Throwable {
        acceptOrThrow(failure);
    }

    @Override
    public void handleBeforeEachMethodExecutionException(ExtensionContext context, Throwable failure) throws Throwable {
        acceptOrThrow(failure);
        throw new TestAbortedException(
                "A @BeforeEach method reported the fatal error, so the test cannot run", failure);
    }

    @Override
    public void handleAfterEachMethodExecutionException(ExtensionContext context, Throwable failure) throws Throwable {
        acceptOrThrow(failure);
    }

    private void acceptOrThrow(Throwable failure) throws Throwable {
        if (failure instanceof TestAbortedException) {
            throw failure;
        }
        if (!rule.hasFired()) {
            throw new AssertionError(
                    "Failed before the fault fired (" + fault.name() + "), so the test is flaky or depends on an"
                            + " earlier run: " + failure,
                    failure);
        }
        if (!FatalErrors.isReportedBy(failure, fault)) {
            throw new AssertionError(explain(failure), failure);
        }
        hasReportedError = true;
    }

    private String explain(Throwable failure) {
        StringBuilder text = new StringBuilder(fault.name() + "\n" + failure + "\n");
        if (fault.kind().isFatal() && !(failure instanceof AssertionError)) {
            text.append("If this exception reports the failed send, keep the client's exception as its cause,")
                    .append(" or catch it in the test.\n");
        }
        if (mock().filter(SweptMock::hasReadLateRecords).isPresent()) {
            text.append("The sweep made the test wait for the clients. Outside a sweep, wait for their last effect,")
                    .append(" as with awaitCommitted.\n");
        }
        String when = mock().filter(SweptMock::isShared).isPresent()
                ? "at the start of the test, once the application has warmed up"
                : "before any client starts";
        return text + "To reproduce, add this rule " + when + ":\n" + rule.source();
    }

    @Override
    public void testSuccessful(ExtensionContext context) {
        summary.add(fault, hasReportedError ? Summary.Result.REPORTED_ERROR : Summary.Result.PASSED, true);
    }

    @Override
    public void testFailed(ExtensionContext context, @Nullable Throwable cause) {
        summary.add(fault, Summary.Result.FAILED, rule.hasFired());
    }

    @Override
    public void testAborted(ExtensionContext context, @Nullable Throwable cause) {
        summary.add(fault, rule.hasFired() ? Summary.Result.ABORTED : Summary.Result.NEVER_FIRED, rule.hasFired());
    }
}
