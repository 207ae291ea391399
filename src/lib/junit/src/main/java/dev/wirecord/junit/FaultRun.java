package dev.wirecord.junit;

import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.AfterTestExecutionCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.LifecycleMethodExecutionExceptionHandler;
import org.junit.jupiter.api.extension.TestExecutionExceptionHandler;
import org.opentest4j.TestAbortedException;

/** An invocation with one fault. It adds the reproduction to failures, and is aborted if the fault did not fire. */
final class FaultRun extends SweepRun
        implements AfterTestExecutionCallback, TestExecutionExceptionHandler, LifecycleMethodExecutionExceptionHandler {

    private final Fault fault;
    private final Injection injection;
    private final Baseline baseline;
    private final Summary summary;
    private volatile boolean hasReportedError;
    private volatile boolean isLate;

    FaultRun(Fault fault, FaultSweep sweep, Baseline baseline, Summary summary) {
        super(sweep);
        this.fault = fault;
        Duration outage = Duration.ofMillis(sweep.outageMillis());
        this.injection = switch (fault.kind()) {
            case REBALANCE_AFTER_DELIVERY -> new DeliveryRebalance(fault);
            case ROLLING_DEPLOYMENT, ROLLING_DEPLOYMENT_OTHER_HALF -> new RollingDeployment(fault, outage, otherMember);
            default -> new FaultRule(fault, outage);
        };
        this.baseline = baseline;
        this.summary = summary;
    }

    @Override
    public String getDisplayName(int index) {
        return fault.name();
    }

    @Override
    Baseline known() {
        return baseline;
    }

    @Override
    void onAttach(SweptMock swept) {
        injection.install(swept);
        swept.atFirstVerify(() -> requireProgress(swept, baseline.expectations().atVerify()));
    }

    private void requireProgress(SweptMock swept, Expectations.Progress progress) {
        // An application may stop without a commit when a send fails for good.
        if (injection.hasFired() && !fault.kind().isFatal()) {
            swept.strict().ifPresent(checks -> checks.requireProgress(progress));
        }
    }

    @Override
    public void afterTestExecution(ExtensionContext context) {
        if (mock().isEmpty() || context.getExecutionException().isPresent()) {
            return;
        }
        SweptMock swept = mock().orElseThrow();
        swept.strict().ifPresent(checks -> checks.duplicates().onTestEnd());
        isLate = !injection.hasTakenEffect()
                || (fault.kind().redelivers()
                        && swept.strict()
                                .filter(checks -> !checks.consumption().hasRedelivery())
                                .isPresent());
        if (!baseline.becomesQuiet()) {
            return;
        }
        ClientActivity activity = swept.activity();
        long seen = activity.records();
        activity.awaitQuiet(activity.maxWait());
        if (!injection.hasFired() || hasReportedError) {
            return;
        }
        // Not a failure, because correct applications also get redeliveries and write periodic records.
        if (activity.records() > Math.max(seen, baseline.records())) {
            summary.addLateRecords(fault);
        }
        swept.strict().ifPresent(checks -> check(swept, checks));
    }

    private void check(SweptMock swept, StrictChecks checks) {
        try {
            requireProgress(swept, baseline.expectations().atEnd());
        } catch (AssertionError e) {
            throw new AssertionError(explain(e), e);
        }
        DuplicateCheck.Result duplicates = checks.duplicates()
                .check(baseline.expectations().uniqueTopics(), fault.kind() == FaultKind.FATAL_ERROR_AFTER_HANDLING);
        summary.addDuplicates(fault, duplicates, injection.reproduction());
        isLate |= !duplicates.seen().containsAll(duplicates.missed().keySet());
    }

    @Override
    void onEnd(ExtensionContext context) {
        injection.stop();
        if (context.getExecutionException().isPresent()) {
            return;
        }
        if (!injection.hasFired()) {
            throw new TestAbortedException("The fault never fired: " + fault.name()
                    + ". This run sent other requests than the clean run, or the test's own rule responded first");
        }
        if (isLate && !hasReportedError && sweep.strict()) {
            throw new TestAbortedException("The fault took effect only after the assertions: " + fault.name()
                    + ". Call kafka.verify() before them to wait for the clients");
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
        if (!injection.hasFired()) {
            throw new AssertionError(
                    "Failed before the fault fired (" + fault.name() + "), so the test is flaky or depends on an"
                            + " earlier run: " + failure,
                    failure);
        }
        if (!FatalErrors.isReportedBy(failure, fault) && !hasStoppedStreams()) {
            throw new AssertionError(explain(failure), failure);
        }
        hasReportedError = true;
    }

    private boolean hasStoppedStreams() {
        return fault.kind().isFatal()
                && mock().flatMap(SweptMock::strict)
                        .filter(StrictChecks::hasStreamsStopped)
                        .isPresent();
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
        mock().flatMap(SweptMock::strict)
                .flatMap(checks -> checks.describePossibleTestClient(injection.hitClients()))
                .ifPresent(client -> text.append("The fault hit a client that may be the test's own, ")
                        .append(client)
                        .append(". If it is, list its client.id in @FaultSweep(testClients = ...).\n"));
        return text + injection.reproduction();
    }

    @Override
    public void testSuccessful(ExtensionContext context) {
        if (hasReportedError) {
            report(Summary.Result.REPORTED_ERROR);
        } else if (isLate) {
            report(Summary.Result.LATE);
        } else {
            report(injection.whyIneffective().isPresent() ? Summary.Result.NO_EFFECT : Summary.Result.PASSED);
        }
    }

    @Override
    public void testFailed(ExtensionContext context, @Nullable Throwable cause) {
        report(Summary.Result.FAILED);
    }

    @Override
    public void testAborted(ExtensionContext context, @Nullable Throwable cause) {
        report(
                !injection.hasFired()
                        ? Summary.Result.NEVER_FIRED
                        : isLate ? Summary.Result.LATE : Summary.Result.ABORTED);
    }

    private void report(Summary.Result result) {
        if (result != Summary.Result.FAILED) {
            injection.whyIneffective().ifPresent(reason -> summary.addIneffective(fault, reason));
        }
        summary.add(fault, result, injection.hasFired(), injection.hasHitOtherTopic());
    }
}
