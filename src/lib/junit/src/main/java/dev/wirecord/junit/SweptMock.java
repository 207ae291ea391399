package dev.wirecord.junit;

import dev.wirecord.kafka.ProduceRequest;
import dev.wirecord.net.MockBroker;
import dev.wirecord.net.internal.probe.MockObserver;
import dev.wirecord.net.internal.probe.MockProbe;
import dev.wirecord.net.internal.probe.MockProbes;
import dev.wirecord.net.internal.probe.ObservedResponse;
import dev.wirecord.net.rule.RequestContext;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A mock for the duration of one run. It makes the test wait for the clients whenever it reads the mock. Thread-safe. */
final class SweptMock implements MockObserver {

    private final MockBroker kafka;
    private final boolean isShared;
    private final MockProbe probe;
    private final ClientActivity activity;
    private final ProducerSequences sequences;
    private final Predicate<String> isNamed;
    private final Optional<StrictChecks> strict;
    private final AtomicReference<Runnable> atFirstVerify = new AtomicReference<>(() -> {});

    private volatile @Nullable RequestRecorder recorder;
    private volatile boolean hasRequests;
    private volatile boolean hasReadLateRecords;

    /** Bounds the waits other than for a reaction, because a test may read the mock in a loop while it drives a client. */
    private Duration remainingWait;

    /**
     * Creates the view of a mock.
     *
     * @param isShared whether the mock and its clients outlive the run
     */
    SweptMock(MockBroker kafka, boolean isShared, FaultSweep sweep, Baseline baseline, Class<?> testClass) {
        this.kafka = kafka;
        this.isShared = isShared;
        this.probe = MockProbes.of(kafka);
        this.activity = new ClientActivity(probe, Duration.ofMillis(sweep.quietMillis()), baseline);
        this.sequences = new ProducerSequences(probe);
        List<Pattern> names = Stream.of(sweep.testClients())
                .map(id -> Pattern.compile(Pattern.quote(id) + "(-\\d+)?"))
                .toList();
        this.isNamed = clientId ->
                names.stream().anyMatch(name -> name.matcher(clientId).matches());
        this.strict = sweep.strict()
                ? Optional.of(new StrictChecks(probe, testClass, isNamed, baseline.expectations(), activity.maxWait()))
                : Optional.empty();
        this.remainingWait = baseline.becomesQuiet() ? activity.maxWait() : Duration.ZERO;
    }

    MockBroker kafka() {
        return kafka;
    }

    boolean isShared() {
        return isShared;
    }

    MockProbe probe() {
        return probe;
    }

    ClientActivity activity() {
        return activity;
    }

    /** Returns the checks of a strict sweep. */
    Optional<StrictChecks> strict() {
        return strict;
    }

    /** Returns whether a client is the test's own, and gets no faults. */
    boolean isTestClient(String clientId) {
        return strict.map(checks -> checks.isTestClient(clientId)).orElseGet(() -> isNamed.test(clientId));
    }

    /** Sets the action that the first call of {@code verify} runs, once the clients are quiet. */
    void atFirstVerify(Runnable action) {
        atFirstVerify.set(action);
    }

    boolean hasRequests() {
        return hasRequests;
    }

    /** Returns whether the test has seen records that it would have missed without waiting. */
    boolean hasReadLateRecords() {
        return hasReadLateRecords;
    }

    /** Passes all requests to a recorder. */
    void recordWith(RequestRecorder newRecorder) {
        recorder = newRecorder;
    }

    @Override
    public Consumer<ObservedResponse> onRequest(Object request, RequestContext context) {
        hasRequests = true;
        if (isShared && request instanceof ProduceRequest produce) {
            sequences.onRequest(produce);
        }
        Consumer<ObservedResponse> listener = activity.onRequest(request, context.clientId());
        if (strict.isPresent()) {
            listener = strict.get().onRequest(request, context.clientId()).andThen(listener);
        }
        RequestRecorder current = recorder;
        return current == null || isTestClient(context.clientId())
                ? listener
                : current.onRequest(request, context).andThen(listener);
    }

    @Override
    public void beforeRead() {
        long start = System.nanoTime();
        await(spend(0));
        spend(System.nanoTime() - start);
        strict.ifPresent(checks -> checks.duplicates().onRead());
    }

    private synchronized Duration spend(long nanos) {
        remainingWait = remainingWait.minusNanos(nanos);
        return remainingWait;
    }

    @Override
    public void beforeVerify() {
        await(activity.maxWait());
        atFirstVerify.getAndSet(() -> {}).run();
        strict.ifPresent(checks -> checks.duplicates().onRead());
    }

    private void await(Duration limit) {
        long before = activity.records();
        activity.awaitQuiet(limit);
        if (activity.records() > before) {
            hasReadLateRecords = true;
        }
    }

    /** Ends the run. A shared mock is cleared once its clients have finished, so that nothing reaches the next run. */
    void release() {
        probe.faults().reset();
        try {
            if (isShared) {
                activity.awaitQuiet(activity.maxWait());
            }
        } finally {
            probe.detach();
            if (isShared) {
                kafka.clear();
                sequences.allowNext();
            }
        }
    }
}
