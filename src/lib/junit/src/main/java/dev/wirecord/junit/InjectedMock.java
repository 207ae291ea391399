package dev.wirecord.junit;

import dev.wirecord.net.MockBroker;
import dev.wirecord.net.MockBrokerBuilder;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;

/**
 * The mock of one test, started on first use. JUnit's store closes it after the test's {@code @AutoClose} fields, so clients in
 * such fields can still commit and leave their groups.
 */
@SuppressWarnings("deprecation") // JUnit before 5.13 closes only a CloseableResource
final class InjectedMock implements AutoCloseable, ExtensionContext.Store.CloseableResource {

    private static final Namespace NAMESPACE = Namespace.create(InjectedMock.class);
    private static final int DEFAULT_BROKERS = 3;

    private final List<MockBrokerExtension> extensions = new ArrayList<>();
    private Consumer<MockBroker> listener = started -> {};
    private @Nullable MockBroker mock;

    static InjectedMock of(ExtensionContext context) {
        return context.getStore(NAMESPACE)
                .getOrComputeIfAbsent(InjectedMock.class, key -> new InjectedMock(), InjectedMock.class);
    }

    /** Returns the mock of the current test; empty outside a test. */
    static Optional<InjectedMock> find(ExtensionContext context) {
        return Optional.ofNullable(context.getStore(NAMESPACE).get(InjectedMock.class, InjectedMock.class));
    }

    synchronized void register(MockBrokerExtension extension) {
        extensions.add(extension);
    }

    synchronized boolean isResolvedBy(MockBrokerExtension extension) {
        return extensions.indexOf(extension) == 0;
    }

    /** Sets the listener that gets the mock before the test does. */
    synchronized void onStart(Consumer<MockBroker> newListener) {
        listener = newListener;
    }

    synchronized MockBroker get() {
        if (mock == null) {
            MockBrokerBuilder builder = MockBroker.builder().brokers(DEFAULT_BROKERS);
            extensions.forEach(extension -> extension.configure(builder));
            mock = builder.start();
            listener.accept(mock);
        }
        return mock;
    }

    @Override
    public synchronized void close() {
        if (mock != null) {
            mock.close();
        }
    }
}
