package dev.wirecord.net;

import dev.wirecord.net.internal.proxy.ProxyPort;
import java.io.UncheckedIOException;
import java.time.Duration;

/**
 * A broker behind a {@link KafkaProxy}, which can be made to fail as a whole. Its port stays the same, whatever happens to it.
 *
 * <pre>{@code
 * proxy.broker(2).refuse();
 * runMyClient(proxy.address());
 * proxy.broker(2).restore();
 * }</pre>
 *
 * <p>Safe for use by many threads.
 */
public final class ProxiedBroker {

    private final ProxyPort port;

    ProxiedBroker(ProxyPort port) {
        this.port = port;
    }

    /** Where clients reach the broker, through the proxy. */
    public String address() {
        return port.endpoint().toString();
    }

    /** Refuses connections, and breaks those that are open. */
    public void refuse() {
        port.close();
    }

    /** Takes connections and requests, and says nothing any more. What was held back goes on when it is restored. */
    public void silence() {
        port.listen(true, Duration.ZERO);
    }

    /** Lets each request wait, and those after it on the same connection with it. */
    public void slowDown(Duration newDelay) {
        port.listen(false, newDelay);
    }

    /**
     * Lets the broker work as it does without a proxy.
     *
     * @throws UncheckedIOException when somebody else has taken its port meanwhile
     */
    public void restore() {
        port.listen(false, Duration.ZERO);
    }
}
