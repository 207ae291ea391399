package dev.wirecord.net.internal.client;

import dev.wirecord.codec.ApiVersionRange;
import dev.wirecord.net.internal.transport.Deadline;
import dev.wirecord.net.sasl.SaslLogin;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** The time for which a broker lets a client stay. It is renewed with a new login, which nothing else may interrupt. */
public final class Reauthenticator implements InFlightRequests.Renewal {

    /** How much of a session is used, so that a request on its way does not come too late. */
    private static final double USED = 0.85;

    /** Brokers refuse to renew a session again any sooner. */
    private static final long BETWEEN_RENEWALS_MS = 1000;

    private final InFlightRequests inFlight;
    private final SaslLogin sasl;
    private final List<ApiVersionRange> brokerVersions;
    private final String clientId;
    private final Duration timeout;
    private long start;
    private Duration used = Duration.ZERO;
    private boolean isRenewed;
    private long renewedAt;

    public Reauthenticator(
            InFlightRequests inFlight,
            SaslLogin sasl,
            List<ApiVersionRange> brokerVersions,
            String clientId,
            Duration timeout) {
        this.inFlight = inFlight;
        this.sasl = sasl;
        this.brokerVersions = brokerVersions;
        this.clientId = clientId;
        this.timeout = timeout;
    }

    /** Logs in for the first time, and from then on whenever a request would come too late. */
    public void begin(ClientHandshake handshake) throws IOException {
        authenticate(handshake);
        if (!used.isZero()) {
            inFlight.renewWith(this);
        }
    }

    @Override
    public boolean isDue() {
        return System.nanoTime() - start >= used.toNanos();
    }

    @Override
    public void run() throws IOException {
        if (isRenewed) {
            awaitInterval();
        }
        authenticate(ClientHandshake.onWriterThread(inFlight, clientId, Deadline.in(timeout)));
        renewedAt = System.nanoTime();
        isRenewed = true;
    }

    /**
     * Sessions are short when a token is near its end. That the session ends meanwhile does no harm, as nothing but the next
     * login is sent.
     */
    private void awaitInterval() throws IOException {
        long left = BETWEEN_RENEWALS_MS - TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - renewedAt);
        try {
            TimeUnit.MILLISECONDS.sleep(left);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted before a login");
        }
    }

    private void authenticate(ClientHandshake handshake) throws IOException {
        // Counted from before the broker does, which begins when it lets the client in.
        start = System.nanoTime();
        used = Duration.ofMillis(
                (long) (USED * handshake.authenticate(sasl, brokerVersions).toMillis()));
    }
}
