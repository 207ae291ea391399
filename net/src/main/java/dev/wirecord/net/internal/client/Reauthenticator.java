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

    private final InFlightRequests pipeline;
    private final SaslLogin credentials;
    private final List<ApiVersionRange> served;
    private final String clientId;
    private final Duration loginTimeout;
    private long start;
    private Duration used = Duration.ZERO;
    private boolean isRenewed;
    private long renewedAt;

    public Reauthenticator(
            InFlightRequests pipeline,
            SaslLogin credentials,
            List<ApiVersionRange> served,
            String clientId,
            Duration loginTimeout) {
        this.pipeline = pipeline;
        this.credentials = credentials;
        this.served = served;
        this.clientId = clientId;
        this.loginTimeout = loginTimeout;
    }

    /** Logs in for the first time, and from then on whenever a request would come too late. */
    public void begin(ClientHandshake login) throws IOException {
        logIn(login);
        if (!used.isZero()) {
            pipeline.renewWith(this);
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
        logIn(ClientHandshake.again(pipeline, clientId, Deadline.in(loginTimeout)));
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

    private void logIn(ClientHandshake login) throws IOException {
        // Counted from before the broker does, which begins when it lets the client in.
        start = System.nanoTime();
        used = Duration.ofMillis(
                (long) (USED * login.authenticate(credentials, served).toMillis()));
    }
}
