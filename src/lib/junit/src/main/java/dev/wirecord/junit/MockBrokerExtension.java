package dev.wirecord.junit;

import dev.wirecord.net.MockBroker;
import dev.wirecord.net.MockBrokerBuilder;
import java.util.Objects;
import java.util.function.Consumer;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolutionException;
import org.junit.jupiter.api.extension.ParameterResolver;

/**
 * Injects a {@link MockBroker} into the parameters of test, {@code @BeforeEach} and {@code @AfterEach} methods. Each test gets
 * a new mock, which is closed after the test. It has three brokers by default, so that leaders can move.
 *
 * <p>Parameters with Spring's {@code @Autowired} are left to Spring.
 *
 * <p>Register it with {@code @ExtendWith}, or in a field to configure the mock. {@link FaultSweep} registers it implicitly.
 *
 * <pre>
 * &#64;RegisterExtension
 * static final MockBrokerExtension MOCK = new MockBrokerExtension(builder -&gt; builder.partitions(3));
 * </pre>
 *
 * <p>Thread-safe.
 *
 * <p>The mock is closed after the test's {@code AutoClose} fields.
 */
public final class MockBrokerExtension implements BeforeEachCallback, ParameterResolver {

    private final Consumer<? super MockBrokerBuilder> configurer;

    /** Creates an extension whose mocks have the default configuration. */
    public MockBrokerExtension() {
        this(builder -> {});
    }

    /**
     * Creates an extension that configures its mocks.
     *
     * @param configurer gets a new builder for each test, and must not start it. If several extensions are registered, as in
     *     nested test classes, all of them configure the same builder, the outermost first
     */
    public MockBrokerExtension(Consumer<? super MockBrokerBuilder> configurer) {
        this.configurer = Objects.requireNonNull(configurer, "configurer");
    }

    @Override
    public void beforeEach(ExtensionContext context) {
        InjectedMock.of(context).register(this);
    }

    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
        // JUnit rejects a parameter that several resolvers support.
        return parameter.getParameter().getType() == MockBroker.class
                && !SharedMocks.isResolvedBySpring(parameter.getParameter())
                && InjectedMock.find(context)
                        .map(mock -> mock.isResolvedBy(this))
                        .orElse(true);
    }

    @Override
    public MockBroker resolveParameter(ParameterContext parameter, ExtensionContext context) {
        return InjectedMock.find(context)
                .orElseThrow(() -> new ParameterResolutionException("Cannot inject a MockBroker into "
                        + parameter.getDeclaringExecutable().getName() + ", because each test gets its own."
                        + " Declare the parameter on a test, @BeforeEach or @AfterEach method"))
                .get();
    }

    void configure(MockBrokerBuilder builder) {
        configurer.accept(builder);
    }
}
