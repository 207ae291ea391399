package dev.wirecord.junit;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.AfterTestExecutionCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.TestExecutionExceptionHandler;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.opentest4j.TestAbortedException;

/** An invocation without a fault, which records the test's requests. */
final class CleanRun extends SweepRun implements AfterTestExecutionCallback, TestExecutionExceptionHandler {

    private static final int MAX_WAIT_MINUTES = 10;

    private final String name;
    private final Supplier<Identities> identities;
    private final CompletableFuture<Boolean> passed = new CompletableFuture<>();
    private volatile @Nullable RequestRecorder recorder;
    private volatile Baseline baseline = Baseline.UNKNOWN;
    private volatile Identities foundIdentities = Identities.NONE;
    private volatile Expectations.Progress atVerify = Expectations.Progress.NONE;
    private volatile Plan plan = Plan.EMPTY;
    private volatile boolean isSelected;
    private volatile boolean isSkipped;
    private volatile boolean hasFailed;

    /**
     * Creates a run.
     *
     * @param identities those that the run before this one has found
     */
    CleanRun(String name, FaultSweep sweep, Supplier<Identities> identities) {
        super(sweep);
        this.name = name;
        this.identities = identities;
    }

    @Override
    Baseline known() {
        return Baseline.UNKNOWN.with(Expectations.of(identities.get()));
    }

    /** Returns the clients and topics of this run, once it has passed. */
    Identities foundIdentities() {
        return foundIdentities;
    }

    String name() {
        return name;
    }

    boolean hasFailed() {
        return hasFailed;
    }

    /** Returns whether JUnit has scheduled this run, which it does not when only other invocations are rerun. */
    boolean isSelected() {
        return isSelected;
    }

    /** Returns whether an assumption or a condition has skipped this run. Call it after {@link #awaitPlan}. */
    boolean isSkipped() {
        return isSkipped;
    }

    /**
     * Returns the plan if this run has passed. JUnit does not report the end of an invocation that it could not prepare, so
     * the wait is bounded.
     */
    Optional<Plan> awaitPlan(ExecutionMode mode) {
        if (mode == ExecutionMode.SAME_THREAD) {
            passed.complete(false);
        }
        try {
            return passed.get(MAX_WAIT_MINUTES, TimeUnit.MINUTES) ? Optional.of(plan) : Optional.empty();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("Interrupted while waiting for the " + name, e);
        } catch (ExecutionException | TimeoutException e) {
            throw new IllegalStateException(
                    "The " + name + " did not finish within " + MAX_WAIT_MINUTES + " minutes", e);
        }
    }

    @Override
    public String getDisplayName(int index) {
        // The only callback that JUnit makes for a selected invocation before it requests the next one.
        isSelected = true;
        return name;
    }

    @Override
    void onAttach(SweptMock swept) {
        RequestRecorder started = new RequestRecorder(swept.probe(), swept.isShared());
        recorder = started;
        swept.recordWith(started);
        swept.strict().ifPresent(checks -> swept.atFirstVerify(() -> atVerify = checks.measureProgress()));
    }

    @Override
    public void handleTestExecutionException(ExtensionContext context, Throwable failure) throws Throwable {
        boolean hasUnusedMock = mock().filter(swept -> !swept.isShared() && !swept.hasRequests())
                .isPresent();
        if (hasUnusedMock
                && !(failure instanceof TestAbortedException)
                && SharedMocks.hasSpringAnnotation(context.getRequiredTestClass())) {
            // The application runs on its context's mock, so the test has waited in vain.
            throw new AssertionError(nothingToSweep(context), failure);
        }
        throw failure;
    }

    @Override
    public void afterTestExecution(ExtensionContext context) {
        if (context.getExecutionException().isEmpty()) {
            mock().ifPresent(this::measure);
        }
    }

    private void measure(SweptMock swept) {
        Baseline measured = swept.activity().awaitBaseline();
        baseline = swept.strict()
                .map(checks -> measured.with(expectations(checks, measured.becomesQuiet())))
                .orElse(measured);
        swept.strict().ifPresent(checks -> foundIdentities = checks.identities());
    }

    private Expectations expectations(StrictChecks checks, boolean isQuiet) {
        // The offsets and records of clients that never pause depend on timing.
        return isQuiet
                ? new Expectations(
                        checks.confirmedIdentities(),
                        atVerify,
                        checks.measureProgress(),
                        checks.duplicates().uniqueTopics())
                : Expectations.of(checks.confirmedIdentities());
    }

    @Override
    void onEnd(ExtensionContext context) {
        RequestRecorder finished = recorder;
        recorder = null;
        plan = finished == null ? Plan.EMPTY : finished.plan(sweep, baseline);
        if (plan.faults().isEmpty() && context.getExecutionException().isEmpty()) {
            throw new AssertionError(nothingToSweep(context));
        }
    }

    private String nothingToSweep(ExtensionContext context) {
        if (mock().filter(SweptMock::isShared).isPresent()) {
            return "No client sent a request to the shared MockBroker during the " + name
                    + " that a fault can affect, so there is nothing to sweep. Use its address() as bootstrap.servers,"
                    + " and let the test trigger some work";
        }
        if (!SharedMocks.usesInjectedMock(context) && SharedMocks.hasField(context)) {
            return "The test's MockBroker field is null in the instance that JUnit has created, so there is nothing to sweep."
                    + " Set it before the test method. If an extension runs the test on another instance, as @QuarkusTest"
                    + " does, make the field static";
        }
        if (SharedMocks.hasSpringAnnotation(context.getRequiredTestClass())) {
            return "No client sent a request to an injected MockBroker, so there is nothing to sweep. To sweep the context's"
                    + " MockBroker bean, declare a field @Autowired MockBroker kafka, and remove the MockBroker parameters of"
                    + " the test and of its @BeforeEach and @AfterEach methods";
        }
        return "No client sent a request to the injected MockBroker, so there is nothing to sweep. Declare a MockBroker"
                + " parameter and use its address() as bootstrap.servers. To sweep a mock that is already running, keep it"
                + " in a field and declare no such parameter";
    }

    @Override
    public void testSuccessful(ExtensionContext context) {
        passed.complete(true);
    }

    @Override
    public void testFailed(ExtensionContext context, @Nullable Throwable cause) {
        hasFailed = true;
        passed.complete(false);
    }

    @Override
    public void testAborted(ExtensionContext context, @Nullable Throwable cause) {
        isSkipped = true;
        passed.complete(false);
    }

    @Override
    public void testDisabled(ExtensionContext context, Optional<String> reason) {
        isSkipped = true;
        passed.complete(false);
    }
}
