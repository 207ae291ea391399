package dev.wirecord.junit;

import dev.wirecord.net.MockBroker;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.BeforeTestExecutionCallback;
import org.junit.jupiter.api.extension.Extension;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolutionException;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;
import org.junit.jupiter.api.extension.TestTemplateInvocationContext;
import org.junit.jupiter.api.extension.TestWatcher;

/** An invocation of a sweep. It attaches to the test's mock, whether that is injected or shared, until the test has ended. */
abstract class SweepRun
        implements TestTemplateInvocationContext,
                BeforeEachCallback,
                BeforeTestExecutionCallback,
                InvocationInterceptor,
                ParameterResolver,
                AfterEachCallback,
                TestWatcher {

    final FaultSweep sweep;
    final OtherMember otherMember = new OtherMember();
    private volatile boolean usesInjectedMock;
    private volatile @Nullable SweptMock mock;

    SweepRun(FaultSweep sweep) {
        this.sweep = sweep;
    }

    /** Returns what earlier runs have shown. */
    abstract Baseline known();

    /** Prepares the mock, before the test can use it. */
    abstract void onAttach(SweptMock swept);

    /** Checks the run after its {@code @AfterEach} methods. */
    abstract void onEnd(ExtensionContext context);

    final Optional<SweptMock> mock() {
        return Optional.ofNullable(mock);
    }

    @Override
    public final List<Extension> getAdditionalExtensions() {
        return List.of(this);
    }

    @Override
    public final boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
        return parameter.getParameter().getType() == OtherMember.class;
    }

    @Override
    public final OtherMember resolveParameter(ParameterContext parameter, ExtensionContext context) {
        if (!sweep.strict()) {
            throw new ParameterResolutionException("An OtherMember parameter requires a strict sweep,"
                    + " because only that has rolling deployments. Remove strict = false from @FaultSweep");
        }
        otherMember.enable();
        return otherMember;
    }

    @Override
    public final void beforeEach(ExtensionContext context) {
        usesInjectedMock = SharedMocks.usesInjectedMock(context);
        if (usesInjectedMock) {
            InjectedMock.of(context).onStart(kafka -> attach(kafka, false, context));
        }
        attachToField(context);
    }

    @Override
    public final void beforeTestExecution(ExtensionContext context) {
        attachToField(context);
    }

    /** Attaches without the interceptors below, which an extension that calls the methods itself skips, as that of Quarkus does. */
    private void attachToField(ExtensionContext context) {
        // A parameter takes precedence over the fields, and only an interceptor sees its value.
        if (!List.of(context.getRequiredTestMethod().getParameterTypes()).contains(MockBroker.class)) {
            attachToSharedMock(List.of(), context);
        }
    }

    @Override
    public final void interceptBeforeEachMethod(
            Invocation<Void> invocation, ReflectiveInvocationContext<Method> method, ExtensionContext context)
            throws Throwable {
        attachToSharedMock(method.getArguments(), context);
        invocation.proceed();
    }

    @Override
    public final void interceptTestTemplateMethod(
            Invocation<Void> invocation, ReflectiveInvocationContext<Method> method, ExtensionContext context)
            throws Throwable {
        attachToSharedMock(method.getArguments(), context);
        invocation.proceed();
    }

    /** Looks before each method, because a {@code @BeforeEach} method can set the field. */
    private void attachToSharedMock(List<?> arguments, ExtensionContext context) {
        if (!usesInjectedMock) {
            SharedMocks.inArguments(arguments)
                    .or(() -> SharedMocks.inFields(context))
                    .filter(kafka ->
                            mock().map(SweptMock::kafka).filter(kafka::equals).isEmpty())
                    .ifPresent(kafka -> attach(kafka, true, context));
        }
    }

    private void attach(MockBroker kafka, boolean isShared, ExtensionContext context) {
        mock().ifPresent(replaced -> replaced.probe().detach());
        SweptMock swept = new SweptMock(kafka, isShared, sweep, known(), context.getRequiredTestClass());
        swept.probe().attach(swept);
        mock = swept;
        onAttach(swept);
        if (isShared) {
            swept.strict().ifPresent(StrictChecks::awaitEarlierFetches);
        }
    }

    @Override
    public final void afterEach(ExtensionContext context) {
        try {
            onEnd(context);
        } finally {
            mock().ifPresent(SweptMock::release);
            // JUnit can keep an invocation until the sweep ends, and a mock holds its records.
            mock = null;
        }
    }
}
