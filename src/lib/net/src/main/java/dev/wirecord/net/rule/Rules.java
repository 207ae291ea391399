package dev.wirecord.net.rule;

import dev.wirecord.codec.KafkaRequest;
import dev.wirecord.net.internal.Action;
import dev.wirecord.net.internal.Decision;
import dev.wirecord.net.internal.Monitors;
import dev.wirecord.net.internal.RuleInput;
import dev.wirecord.schema.EntityType;
import java.time.Duration;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** All rules of one proxy, server or mock. Thread-safe. */
public final class Rules {

    /** Newest first. */
    private final List<Rule<?, ?>> rules = new CopyOnWriteArrayList<>();

    /** Held while conditions run, so that all rules of a type count its requests in the same order. */
    private final Map<Class<?>, Object> typeLocks = new ConcurrentHashMap<>();

    /** One per condition object, which rules of several types can share. */
    private final IdentityHashMap<Object, Object> conditionLocks = new IdentityHashMap<>();

    /** Read for every request, so it is recomputed only when the rules change. */
    private volatile Set<Class<?>> types = Set.of();

    private final AtomicInteger resets = new AtomicInteger();

    /** Creates an empty rule set. */
    public Rules() {}

    /** Starts a rule for one request type. */
    public <Q extends KafkaRequest<R>, R> Rule<Q, R> on(Class<Q> request) {
        return new Rule<>(this, request);
    }

    /** Starts a rule for a request record that does not declare its response type. */
    public <Q, R> Rule<Q, R> on(Class<Q> request, Class<R> response) {
        return new Rule<>(this, request);
    }

    synchronized void add(Rule<?, ?> rule) {
        rules.add(0, rule);
        types = rules.stream().map(Rule::type).collect(Collectors.toUnmodifiableSet());
    }

    synchronized Object lockFor(Object condition) {
        return conditionLocks.computeIfAbsent(condition, any -> new Object());
    }

    /** Returns the request types that have rules. Other requests need not be decoded. */
    public Set<Class<?>> types() {
        return types;
    }

    /**
     * Returns the decisions of the rules that match a request, newest first. Every rule counts the request; one applies
     * when its decision is taken from the iterator.
     */
    @SuppressWarnings("exports") // only the dispatcher calls this
    public Iterator<Decision<Object, Object>> decideWithContext(RuleInput input, RequestContext context) {
        Class<?> type = input.body().getClass();
        int resetsBefore = resets.get();
        input.trackReset(() -> resets.get() != resetsBefore);
        if (rules.stream().anyMatch(rule -> rule.type() == type && rule.needsTopics())) {
            // The lookup waits for the broker, which must not hold up the other connections.
            input.names(EntityType.TOPIC_NAME);
        }
        List<Supplier<Decision<Object, Object>>> decisions = new ArrayList<>();
        Object lock = typeLocks.computeIfAbsent(type, any -> new Object());
        synchronized (lock) {
            for (Rule<?, ?> rule : rules) {
                try {
                    if (rule.type() == type && rule.counts(input, context)) {
                        decisions.add(() -> apply(rule, input.body(), context));
                    }
                } catch (RuntimeException | Error e) { // such as a failed assertion in the rule's condition
                    decisions.add(() -> fault(e));
                }
            }
        }
        // Not the iterator of a stream, whose hasNext() would apply the next rule.
        Iterator<Supplier<Decision<Object, Object>>> pending = decisions.iterator();
        return new Iterator<>() {
            @Override
            public boolean hasNext() {
                return pending.hasNext();
            }

            @Override
            public Decision<Object, Object> next() {
                return pending.next().get();
            }
        };
    }

    /** Treats an exception from a rule's predicate as a failure of its handler. */
    private static Decision<Object, Object> fault(Throwable thrown) {
        return new Decision<>(Duration.ZERO, new Action.Answer<>(request -> CompletableFuture.failedFuture(thrown)));
    }

    private static Decision<Object, Object> apply(Rule<?, ?> matching, Object request, RequestContext context) {
        @SuppressWarnings(
                "unchecked") // the rule is for the request's class, and gets nothing but that and its response
        Rule<Object, Object> rule = (Rule<Object, Object>) matching;
        try {
            return rule.apply(request, context);
        } catch (RuntimeException | Error e) { // from the code of runBefore
            return fault(e);
        }
    }

    /**
     * Fails if a rule has never applied, or an assertion has failed inside one.
     *
     * @throws AssertionError naming those rules; the failed assertion is its cause
     */
    public void verify() {
        verify(Duration.ZERO);
    }

    /**
     * Waits until all rules have applied, for clients that run in the background.
     *
     * @throws AssertionError naming the rules that did not apply within the timeout, or one in which an assertion
     *     failed
     */
    public synchronized void verify(Duration limit) {
        boolean isDecided = Monitors.await(
                this,
                () -> idle().isEmpty() || rules.stream().anyMatch(rule -> rule.failedAssertion() != null),
                TimeUnit.NANOSECONDS.convert(limit));
        if (!isDecided && !limit.isZero() && Thread.currentThread().isInterrupted()) {
            throw new IllegalStateException("Interrupted while waiting for clients.", new InterruptedException());
        }
        for (Rule<?, ?> rule : rules) {
            AssertionError failed = rule.failedAssertion();
            if (failed != null) {
                throw new AssertionError(
                        "An assertion failed in the rule for " + rule + ": " + failed.getMessage(), failed);
            }
        }
        if (!idle().isEmpty()) {
            throw new AssertionError("Never applied: the rule for " + String.join("; the rule for ", idle()));
        }
    }

    private List<String> idle() {
        return rules.stream()
                .filter(rule -> !rule.isApplied())
                .map(Rule::toString)
                .toList();
    }

    /** Removes all rules. */
    public synchronized void reset() {
        rules.clear();
        resets.incrementAndGet();
        conditionLocks.clear();
        types = Set.of();
        notifyAll();
    }
}
