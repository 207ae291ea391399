package dev.wirecord.junit;

import java.util.List;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.Extension;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.LifecycleMethodExecutionExceptionHandler;
import org.junit.jupiter.api.extension.TestExecutionExceptionHandler;
import org.junit.jupiter.api.extension.TestTemplateInvocationContext;
import org.opentest4j.TestAbortedException;

/** An invocation with one fault. It adds the rule to failures, and is aborted if the fault did not fire. */
final class FaultRun
        implements TestTemplateInvocationContext,
                BeforeEachCallback,
                AfterEachCallback,
                TestExecutionExceptionHandler,
                LifecycleMethodExecutionExceptionHandler {

    private final FaultRule rule;

    FaultRun(FaultRule rule) {
        this.rule = rule;
    }

    @Override
    public String getDisplayName(int index) {
        return rule.name();
    }

    @Override
    public List<Extension> getAdditionalExtensions() {
        return List.of(this);
    }

    @Override
    public void beforeEach(ExtensionContext context) {
        InjectedMock.of(context).startWith(rule::start);
    }

    @Override
    public void afterEach(ExtensionContext context) {
        if (!rule.hasFired() && context.getExecutionException().isEmpty()) {
            throw new TestAbortedException("The fault never fired: " + rule.name()
                    + ". This run sent other requests than the clean run, or the test's own rule responded first,"
                    + " or the test removed all rules");
        }
    }

    @Override
    public void handleTestExecutionException(ExtensionContext context, Throwable failure) throws Throwable {
        throw explain(failure);
    }

    @Override
    public void handleBeforeEachMethodExecutionException(ExtensionContext context, Throwable failure) throws Throwable {
        throw explain(failure);
    }

    @Override
    public void handleAfterEachMethodExecutionException(ExtensionContext context, Throwable failure) throws Throwable {
        throw explain(failure);
    }

    private Throwable explain(Throwable failure) {
        if (failure instanceof TestAbortedException) {
            return failure;
        }
        if (rule.isReportedAsUnapplied(failure)) {
            return new TestAbortedException(
                    "The fault had not fired when the test called verify(): " + rule.name(), failure);
        }
        if (!rule.hasFired()) {
            return new AssertionError(
                    "Failed before the fault fired (" + rule.name() + "), so the test is flaky or depends on an"
                            + " earlier run: " + failure,
                    failure);
        }
        return new AssertionError(
                rule.name() + "\n" + failure + "\nTo reproduce, add this rule before any client starts:\n"
                        + rule.source(),
                failure);
    }
}
