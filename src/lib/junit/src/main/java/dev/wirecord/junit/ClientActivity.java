package dev.wirecord.junit;

import dev.wirecord.kafka.ApiVersionsRequest;
import dev.wirecord.kafka.EndTxnRequest;
import dev.wirecord.kafka.FetchRequest;
import dev.wirecord.kafka.MetadataRequest;
import dev.wirecord.kafka.OffsetCommitRequest;
import dev.wirecord.kafka.ShareAcknowledgeRequest;
import dev.wirecord.net.internal.probe.MockProbe;
import dev.wirecord.net.internal.probe.ObservedResponse;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Tracks whether the clients of a mock are still working, so that a test can wait for their reaction to a fault. Heartbeats, empty
 * polls, Metadata refreshes and repeated requests are not work. Thread-safe.
 */
final class ClientActivity {

    /** With the default quiet period, this exceeds the longest retry backoff plus reconnect backoff of the Java clients. */
    private static final int QUIET_PERIODS_IF_UNFINISHED = 6;

    /** Bounds a wait for clients that never stop working. */
    private static final int MAX_QUIET_PERIODS = 10;

    /** The requests with which a consumer finishes the records that it has received. */
    private static final Set<Class<?>> COMMITS =
            Set.of(OffsetCommitRequest.class, EndTxnRequest.class, ShareAcknowledgeRequest.class);

    private final MockProbe probe;
    private final long quietNanos;
    private final long writtenAtStart;
    private final Repeats repeats = new Repeats();

    /** The partitions, or else client ids, for which the fault's API has failed and not succeeded since. */
    private final Set<Object> awaitingRetry = new HashSet<>();

    private @Nullable Class<?> faultyApi;
    private boolean isReacting;
    private boolean commitsPromptly;
    private boolean hasUncommittedRecords;
    private long firedNanos;
    private long lastNanos = System.nanoTime();
    private int inFlight;
    private long written;
    private long delivered;

    ClientActivity(MockProbe probe, Duration quiet, Baseline baseline) {
        this.commitsPromptly = baseline.commitsPromptly();
        this.probe = probe;
        this.quietNanos = TimeUnit.NANOSECONDS.convert(quiet);
        this.writtenAtStart = probe.writtenRecords();
        this.written = writtenAtStart;
    }

    /** Notes a request, and returns the listener for its response. */
    Consumer<ObservedResponse> onRequest(Object request, String clientId) {
        List<?> partitions = Partitions.in(request, probe);
        List<?> targets = partitions.isEmpty() ? List.of(clientId) : partitions;
        boolean isWork = start(request);
        return response -> finish(request.getClass(), isWork, targets, response);
    }

    private synchronized boolean start(Object request) {
        // A client that connects is about to do something.
        boolean isWork = request instanceof ApiVersionsRequest
                || (!(request instanceof FetchRequest)
                        && !(request instanceof MetadataRequest)
                        && FaultTable.find(request).isPresent()
                        && repeats.isNew(request));
        if (isWork) {
            inFlight++;
        }
        return isWork;
    }

    private synchronized void finish(Class<?> api, boolean isWork, List<?> targets, ObservedResponse response) {
        // Clients ask for a missing topic again and again.
        boolean hasFailed = response.isDisconnect() || (!response.errors().isEmpty() && api != MetadataRequest.class);
        boolean isRetry = api == faultyApi && !hasFailed && awaitingRetry.removeAll(Set.copyOf(targets));
        if (api == faultyApi && hasFailed && isReacting) {
            awaitingRetry.addAll(targets);
        }
        long records = response.body().stream()
                .flatMap(body -> Delivery.in(body, probe).stream())
                .mapToLong(Delivery::count)
                .sum();
        delivered += records;
        boolean isCommit = COMMITS.contains(api) && !hasFailed && (isWork || isRetry);
        hasUncommittedRecords = records > 0 || (hasUncommittedRecords && !isCommit);
        if (isWork) {
            inFlight--;
        }
        if (isWork || hasFailed || isRetry || records > 0) {
            lastNanos = System.nanoTime();
        }
    }

    /** Notes that the fault hits a request of a type. An outage does so repeatedly. */
    synchronized void onFault(Class<?> api) {
        faultyApi = api;
        isReacting = true;
        firedNanos = System.nanoTime();
        lastNanos = firedNanos;
    }

    /** Returns the number of records that were written to the mock or delivered to consumers. */
    synchronized long records() {
        return probe.writtenRecords() - writtenAtStart + delivered;
    }

    /** Waits for the clients at the end of a clean run, and returns what they did. */
    Baseline awaitBaseline() {
        boolean isQuiet = awaitQuiet(maxWait());
        synchronized (this) {
            return new Baseline(isQuiet, commitsPromptly, records(), Expectations.NONE);
        }
    }

    /** Returns the usual limit of a wait. */
    Duration maxWait() {
        return Duration.ofNanos(quietNanos).multipliedBy(MAX_QUIET_PERIODS);
    }

    /**
     * Waits until the clients are quiet, and returns false if they are still working at the limit or at an interrupt.
     *
     * @param limit is extended to {@link #maxWait} after the last effect of a fault for which nobody has waited yet
     */
    boolean awaitQuiet(Duration limit) {
        long start = System.nanoTime();
        AtomicBoolean isQuiet = new AtomicBoolean();
        return Poller.await(() -> endsWait(limit, start, isQuiet), ChronoUnit.FOREVER.getDuration()) && isQuiet.get();
    }

    private synchronized boolean endsWait(Duration limit, long start, AtomicBoolean isQuiet) {
        long now = System.nanoTime();
        isQuiet.set(isQuiet(now));
        boolean isOver = isQuiet.get()
                || (hasElapsed(limit, now - start) && (!isReacting || hasElapsed(maxWait(), now - firedNanos)));
        if (isOver) {
            isReacting = false;
            awaitingRetry.clear();
            commitsPromptly &= !(isQuiet.get() && hasUncommittedRecords);
        }
        return isOver;
    }

    private static boolean hasElapsed(Duration limit, long nanos) {
        return Duration.ofNanos(nanos).compareTo(limit) >= 0;
    }

    private boolean isQuiet(long now) {
        long writtenNow = probe.writtenRecords();
        if (writtenNow != written) {
            // The test can add records without a request.
            written = writtenNow;
            lastNanos = now;
        }
        long quietPeriods = (now - lastNanos) / quietNanos;
        if (!probe.hasConnections()) {
            // The clients are closed, unless the fault has closed their only connection.
            return awaitingRetry.isEmpty() || quietPeriods >= 1;
        }
        boolean isUnfinished = !awaitingRetry.isEmpty() || (commitsPromptly && hasUncommittedRecords);
        return inFlight == 0 && quietPeriods >= (isUnfinished ? QUIET_PERIODS_IF_UNFINISHED : 1);
    }
}
