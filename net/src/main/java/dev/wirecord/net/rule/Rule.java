package dev.wirecord.net.rule;

import dev.wirecord.conversation.KafkaError;
import java.time.Duration;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * One rule: which requests it is for, and what it does with them. It is active from its first action on. Newer rules take
 * precedence over older ones.
 *
 * <pre>{@code
 * on(ProduceRequest.class).onCall(1).fail(KafkaError.NOT_LEADER_OR_FOLLOWER);
 * on(FetchRequest.class).where(fetch -> fetch.maxWaitMs() > 100).delay(Duration.ofSeconds(2));
 * }</pre>
 *
 * @param <Q> the record of the request
 * @param <R> the record of its response
 */
public final class Rule<Q, R> {

    /**
     * Changes a response, for {@link #changeWithContext}.
     *
     * @param <Q> the record of the request
     * @param <R> the record of its response
     */
    @FunctionalInterface
    public interface ResponseChange<Q, R> {
        /** Returns the response that the client gets. */
        R apply(Q request, R response, RequestContext context);
    }

    private final Rules rules;
    private final Class<Q> type;
    private BiPredicate<Q, Supplier<RequestContext>> condition = (request, context) -> true;
    private int onCall;
    private int times;
    private Duration delay = Duration.ZERO;
    private @Nullable Function<Supplier<RequestContext>, Action<Q, R>> action;
    private boolean isActive;
    private long calls;
    private boolean isApplied;
    private @Nullable AssertionError failedAssertion;

    Rule(Rules rules, Class<Q> type) {
        this.rules = rules;
        this.type = type;
    }

    /**
     * Restricts the rule to requests that meet a condition. Several conditions must all be met. A condition never runs
     * concurrently with itself; while it runs, other requests of its type wait.
     */
    public Rule<Q, R> where(Predicate<? super Q> newCondition) {
        return restrict(newCondition, (request, context) -> newCondition.test(request));
    }

    /** Restricts the rule as {@link #where} does, with a condition that also gets the request's context. */
    public Rule<Q, R> whereWithContext(BiPredicate<? super Q, ? super RequestContext> newCondition) {
        return restrict(newCondition, (request, context) -> newCondition.test(request, context.get()));
    }

    private Rule<Q, R> restrict(Object userCondition, BiPredicate<Q, Supplier<RequestContext>> test) {
        synchronized (rules) {
            requireNew();
            Object lock = rules.lockFor(userCondition);
            condition = condition.and((request, context) -> {
                synchronized (lock) {
                    return test.test(request, context);
                }
            });
            return this;
        }
    }

    /**
     * Applies to one call alone. Counted are the requests that meet the conditions, over all connections and whatever other
     * rules do with them.
     *
     * @param call the number of the call, from 1
     */
    public Rule<Q, R> onCall(int call) {
        requirePositive(call);
        synchronized (rules) {
            requireNew();
            onCall = call;
            return this;
        }
    }

    /** Applies to that many calls, beginning with the first, or with the one that {@link #onCall} names. */
    public Rule<Q, R> times(int newTimes) {
        requirePositive(newTimes);
        synchronized (rules) {
            requireNew();
            times = newTimes;
            return this;
        }
    }

    /** Lets the requests wait before they are handled, and those after them on the same connection with them. */
    public Rule<Q, R> delay(Duration newDelay) {
        synchronized (rules) {
            delay = newDelay;
            return activate();
        }
    }

    /** Answers the requests in the broker's place. */
    public Rule<Q, R> answer(Function<? super Q, ? extends R> answer) {
        return answerLater(request -> CompletableFuture.completedFuture(answer.apply(request)));
    }

    /**
     * Answers the requests in the broker's place when the answers are there. Clients get answers in the order of their
     * requests, so later ones wait.
     */
    public Rule<Q, R> answerLater(Function<? super Q, ? extends CompletionStage<? extends R>> answer) {
        return respond((request, context) -> answer.apply(request));
    }

    /** Responds as {@link #answer} does, with a handler that also gets the request's context. */
    public Rule<Q, R> answerWithContext(BiFunction<? super Q, ? super RequestContext, ? extends R> answer) {
        return answerLaterWithContext(
                (request, context) -> CompletableFuture.completedFuture(answer.apply(request, context)));
    }

    /** Responds as {@link #answerLater} does, with a handler that also gets the request's context. */
    public Rule<Q, R> answerLaterWithContext(
            BiFunction<? super Q, ? super RequestContext, ? extends CompletionStage<? extends R>> answer) {
        return respond((request, context) -> answer.apply(request, context.get()));
    }

    private Rule<Q, R> respond(BiFunction<Q, Supplier<RequestContext>, CompletionStage<? extends R>> answer) {
        return act(context -> new Action.Answer<>(request ->
                watch(() -> answer.apply(request, context)).whenComplete((response, error) -> noteAssertion(error))));
    }

    /** Changes the broker's answers. */
    public Rule<Q, R> change(BiFunction<? super Q, ? super R, ? extends R> change) {
        return act(context -> new Action.Change<>((request, response) -> watch(() -> change.apply(request, response))));
    }

    /** Changes responses as {@link #change} does, with a function that also gets the request's context. */
    public Rule<Q, R> changeWithContext(ResponseChange<? super Q, R> change) {
        return act(context -> new Action.Change<>(
                (request, response) -> watch(() -> change.apply(request, response, context.get()))));
    }

    /** Answers the requests with an error. Where an answer cannot carry one, the connection closes. */
    public Rule<Q, R> fail(KafkaError error) {
        return act(context -> new Action.Fail<>(error));
    }

    /** Breaks the connection. */
    public Rule<Q, R> disconnect(Moment moment) {
        return act(context -> new Action.Disconnect<>(moment));
    }

    private Rule<Q, R> act(Function<Supplier<RequestContext>, Action<Q, R>> newAction) {
        synchronized (rules) {
            if (action != null) {
                throw new IllegalStateException("The rule does something already: " + this);
            }
            action = newAction;
            return activate();
        }
    }

    private Rule<Q, R> activate() {
        if (!isActive) {
            isActive = true;
            rules.add(this);
        }
        return this;
    }

    /** Runs user code, and keeps a failed assertion for {@code verify}: the test's thread would never see it. */
    private <T> T watch(Supplier<T> userCode) {
        try {
            return userCode.get();
        } catch (RuntimeException | Error e) {
            noteAssertion(e);
            throw e;
        }
    }

    private void noteAssertion(@Nullable Throwable thrown) {
        if (thrown == null) {
            return;
        }
        // Futures wrap it, and causes can form a cycle.
        Set<Throwable> seen = Collections.newSetFromMap(new IdentityHashMap<>());
        for (Throwable cause = thrown; cause != null && seen.add(cause); cause = cause.getCause()) {
            if (cause instanceof AssertionError assertion) {
                synchronized (rules) {
                    failedAssertion = Objects.requireNonNullElse(failedAssertion, assertion);
                    rules.notifyAll();
                }
                return;
            }
        }
    }

    @Nullable AssertionError failedAssertion() {
        return failedAssertion;
    }

    private void requireNew() {
        if (isActive) {
            throw new IllegalStateException(
                    "The rule is in force already: say which requests it is for before what it does.");
        }
    }

    private static void requirePositive(int count) {
        if (count < 1) {
            throw new IllegalArgumentException("Calls are counted from 1, and this is " + count + ".");
        }
    }

    Class<Q> type() {
        return type;
    }

    boolean isApplied() {
        return isApplied;
    }

    /** Counts a request of the rule's type, and says whether the rule is for it. */
    boolean counts(Object request, Supplier<RequestContext> context) {
        if (!watch(() -> condition.test(type.cast(request), context))) {
            return false;
        }
        synchronized (rules) {
            calls++;
            int first = Math.max(onCall, 1);
            return calls >= first && calls - first < limit();
        }
    }

    private long limit() {
        return times > 0 ? times : onCall > 0 ? 1 : Long.MAX_VALUE;
    }

    Decision<Q, R> apply(Supplier<RequestContext> context) {
        isApplied = true;
        return new Decision<>(delay, action == null ? new Action.Pass<>() : action.apply(context));
    }

    /** The rule as it was written, and how many requests it has seen. */
    @Override
    public String toString() {
        String written = type.getSimpleName()
                + (onCall == 0 ? "" : ", onCall(" + onCall + ")")
                + (times == 0 ? "" : ", times(" + times + ")");
        return written + ", which has seen " + calls + (calls == 1 ? " request" : " requests");
    }
}
