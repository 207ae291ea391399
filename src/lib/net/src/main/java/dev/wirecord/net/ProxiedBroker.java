package dev.wirecord.net;

import dev.wirecord.net.internal.proxy.ProxyPort;
import java.io.UncheckedIOException;
import java.time.Duration;

/**
 * A broker behind a {@link KafkaProxy}, for injecting broker failures. Its port on the proxy never changes.
 *
 * <pre>{@code
 * proxy.broker(2).refuse();
 * runMyClient(proxy.address());
 * proxy.broker(2).restore();
 * }</pre>
 *
 * <p>Thread-safe.
 */
public final class ProxiedBroker {

    private final ProxyPort port;

    ProxiedBroker(ProxyPort port) {
        this.port = port;
    }

    /** Returns the broker's address on the proxy. */
    public String address() {
        return port.endpoint().toString();
    }

    /** Refuses new connections, and closes the open ones. */
    public void refuse() {
        port.close();
    }

    /** Accepts connections and requests, but stops responding. Held traffic is forwarded after {@link #restore}. */
    public void silence() {
        port.listen(true, Duration.ZERO);
    }

    /** Delays each request, and with it the later requests on the same connection. */
    public void slowDown(Duration newDelay) {
        port.listen(false, newDelay);
    }

    /**
     * Ends all injected faults of this broker.
     *
     * @throws UncheckedIOException if another socket has bound its port in the meantime
     */
    public void restore() {
        port.listen(false, Duration.ZERO);
    }
}
