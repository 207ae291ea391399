package dev.wirecord.net.internal.probe;

import dev.wirecord.net.rule.RequestContext;
import java.util.function.Consumer;

/** Observes the clients of a mock, and the test that reads its state. Implementations must be thread-safe. */
public interface MockObserver {

    /**
     * Observes a request just before the rules count it.
     *
     * @return gets the response before the client does
     */
    Consumer<ObservedResponse> onRequest(Object request, RequestContext context);

    /** Runs before the test reads records, offsets or exchanges, and may block. It is not called on the mock's threads. */
    void beforeRead();

    /** Runs before the test verifies the mock, and may block. */
    void beforeVerify();
}
