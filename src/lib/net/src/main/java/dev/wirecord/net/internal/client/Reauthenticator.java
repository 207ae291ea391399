package dev.wirecord.net.internal.client;

import dev.wirecord.codec.ApiVersionRange;
import dev.wirecord.conversation.Exchange;
import dev.wirecord.kafka.ApiVersionsRequestBuilder;
import dev.wirecord.kafka.ApiVersionsResponse;
import dev.wirecord.net.internal.Catalog;
import dev.wirecord.net.internal.authentication.ClientAuthenticator;
import dev.wirecord.net.internal.transport.Deadline;
import dev.wirecord.net.sasl.SaslLogin;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Re-authenticates before a SASL session expires (KIP-368).
 *
 * <p>A broker reads one request at a time, and closes the connection if it reads anything but SaslHandshake after the expiry.
 * So a request is written only if the session will outlast all requests before it. Runs on the writer thread.
 *
 * <p>Calls of custom APIs need one request timeout together, because it runs for all of them at once. Each of Kafka's requests
 * gets its own, because quotas and acks=0 can make a backlog of them take longer than any timeout.
 */
public final class Reauthenticator implements InFlightRequests.WriteGate {

    /** The end of a session is left unused, for requests in transit. */
    private static final double MARGIN = 0.15;

    private static final long MIN_MARGIN_NANOS = TimeUnit.MILLISECONDS.toNanos(300);

    /** Bounds the memory for tracking acks=0 requests in a very long session. */
    private static final int MAX_WINDOW = 10_000;

    private final InFlightRequests inFlight;
    private final RequestSender pings;
    private final SaslLogin sasl;
    private final List<ApiVersionRange> brokerVersions;
    private final String clientId;
    private final Duration connectTimeout;
    private final Duration requestTimeout;
    private ClientHandshake.Session session = new ClientHandshake.Session(0, 0);
    private long notBefore = System.nanoTime();

    public Reauthenticator(
            InFlightRequests inFlight,
            SaslLogin sasl,
            List<ApiVersionRange> brokerVersions,
            String clientId,
            Duration connectTimeout,
            Duration requestTimeout) {
        this.inFlight = inFlight;
        this.pings = new RequestSender(inFlight, inFlight::sendFirst, Catalog.REGISTRY, clientId);
        this.sasl = sasl;
        this.brokerVersions = brokerVersions;
        this.clientId = clientId;
        this.connectTimeout = connectTimeout;
        this.requestTimeout = requestTimeout;
    }

    /** Authenticates, and gates all later writes if the new session expires. */
    public void authenticate(ClientHandshake handshake) throws IOException {
        session = handshake.authenticate(sasl, brokerVersions);
        inFlight.setGate(session.lifetimeNanos() > 0 ? this : null);
    }

    @Override
    public int awaitCapacity(List<Exchange> queued, UnconfirmedRequests unconfirmed, TimeoutClock clock)
            throws IOException, InterruptedException {
        boolean isDue = false;
        while (true) {
            inFlight.writeCancellations();
            // Read before the clock, which then has the throttle time of every confirmed request.
            UnconfirmedRequests.Counts counts = unconfirmed.counts();
            long left = session.lifetimeNanos() - (System.nanoTime() - session.start()) - clock.remainingPause();
            isDue |= left <= margin() || (counts.custom() > 0 && needsNewSessionForConcurrency(left));
            int capacity = isDue ? 0 : capacity(queued, unconfirmed, counts, left, clock.longestPause());
            if (capacity > 0) {
                return capacity;
            }
            if (unconfirmed.awaitFewerThan(counts.total())) {
                continue;
            }
            if (isDue) {
                reauthenticate(clock);
                // Guarantees progress, however short the new session is.
                return 1;
            }
            // Only a later response shows that the broker has read acks=0 requests.
            ping();
        }
    }

    private long margin() {
        long lifetime = session.lifetimeNanos();
        return Math.max((long) (MARGIN * lifetime), Math.min(MIN_MARGIN_NANOS, lifetime / 2));
    }

    /** Returns whether the calls in flight could outlast this session, but not a new one. */
    private boolean needsNewSessionForConcurrency(long left) {
        long timeout = requestTimeout.toNanos();
        return left < timeout && session.lifetimeNanos() - ClientAuthenticator.MIN_INTERVAL_NANOS > timeout;
    }

    /** Returns how many queued requests the broker will read in the time left, even if each takes as long as it can. */
    private int capacity(
            List<Exchange> queued,
            UnconfirmedRequests unconfirmed,
            UnconfirmedRequests.Counts counts,
            long left,
            long throttleNanos) {
        int total = counts.total();
        int custom = counts.custom();
        for (Exchange next : queued) {
            int timeouts = total - custom + Math.min(custom, 1);
            if (total > MAX_WINDOW
                    || (double) timeouts * requestTimeout.toNanos() + (double) total * throttleNanos > left) {
                break;
            }
            total++;
            custom += unconfirmed.isCustom(next) ? 1 : 0;
        }
        return total - counts.total();
    }

    /** Sends ApiVersions v0, which every broker responds to. */
    @SuppressWarnings("FutureReturnValueIgnored") // any response confirms, and an I/O error closes the connection
    private void ping() {
        pings.call(new ApiVersionsRequestBuilder().build(), ApiVersionsResponse.class, 0);
    }

    private void reauthenticate(TimeoutClock clock) throws IOException, InterruptedException {
        // The session may expire during this wait, since SaslHandshake is the next request.
        clock.pause(notBefore - System.nanoTime());
        inFlight.sleep(clock.remainingPause());
        authenticate(ClientHandshake.onWriterThread(inFlight, clientId, Deadline.in(connectTimeout)));
        notBefore = System.nanoTime() + ClientAuthenticator.MIN_INTERVAL_NANOS;
    }
}
