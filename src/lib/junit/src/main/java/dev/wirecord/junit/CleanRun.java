package dev.wirecord.junit;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.Extension;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.TestTemplateInvocationContext;
import org.junit.jupiter.api.extension.TestWatcher;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** The first invocation of a sweep, which records the test's requests and injects nothing. */
final class CleanRun implements TestTemplateInvocationContext, BeforeEachCallback, AfterEachCallback, TestWatcher {

    private static final int MAX_WAIT_MINUTES = 10;

    private final int maxRuns;
    private final LeaderMoves leaderMoves = new LeaderMoves();
    private final RequestRecorder recorder = new RequestRecorder(leaderMoves);
    private final CompletableFuture<Boolean> passed = new CompletableFuture<>();
    private volatile Plan plan = Plan.EMPTY;
    private volatile boolean isSelected;

    CleanRun(int maxRuns) {
        this.maxRuns = maxRuns;
    }

    /** Returns whether JUnit has scheduled this run, which it does not when only other invocations are rerun. */
    boolean isSelected() {
        return isSelected;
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
            throw new IllegalStateException("Interrupted while waiting for the clean run", e);
        } catch (ExecutionException | TimeoutException e) {
            throw new IllegalStateException("The clean run did not finish within " + MAX_WAIT_MINUTES + " minutes", e);
        }
    }

    @Override
    public String getDisplayName(int index) {
        // The only callback that JUnit makes for a selected invocation before it requests the next one.
        isSelected = true;
        return "clean run";
    }

    @Override
    public List<Extension> getAdditionalExtensions() {
        return List.of(this);
    }

    @Override
    public void beforeEach(ExtensionContext context) {
        InjectedMock.of(context)
                .startWith(builder ->
                        builder.filter(leaderMoves.filter()).filter(recorder).start());
    }

    @Override
    public void afterEach(ExtensionContext context) {
        plan = recorder.plan(maxRuns);
        if (plan.faults().isEmpty() && context.getExecutionException().isEmpty()) {
            throw new AssertionError(
                    "No client sent a request to the injected MockBroker, so there is nothing to sweep."
                            + " Declare a MockBroker parameter and use its address() as bootstrap.servers");
        }
    }

    @Override
    public void testSuccessful(ExtensionContext context) {
        passed.complete(true);
    }

    @Override
    public void testFailed(ExtensionContext context, @Nullable Throwable cause) {
        passed.complete(false);
    }

    @Override
    public void testAborted(ExtensionContext context, @Nullable Throwable cause) {
        passed.complete(false);
    }

    @Override
    public void testDisabled(ExtensionContext context, Optional<String> reason) {
        passed.complete(false);
    }
}
