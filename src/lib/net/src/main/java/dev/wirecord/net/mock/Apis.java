package dev.wirecord.net.mock;

import dev.wirecord.codec.KafkaRequest;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.Supplier;

/** The request handlers, by request type. All are registered before the first request arrives. */
public final class Apis {

    private final Map<Class<?>, BiFunction<Object, MockRequestContext, CompletionStage<Object>>> handlers =
            new HashMap<>();

    private final ClusterLock lock;

    /** Creates an empty table whose handlers will run under the given lock. */
    public Apis(ClusterLock lock) {
        this.lock = lock;
    }

    /** Registers a synchronous handler for a request type. */
    public <Q extends KafkaRequest<R>, R> Apis register(
            Class<Q> request, BiFunction<? super Q, MockRequestContext, ? extends R> handler) {
        return registerDelayed(
                request, (requested, context) -> CompletableFuture.completedFuture(handler.apply(requested, context)));
    }

    /** Registers an asynchronous handler for a request type. No thread blocks while the response is pending. */
    public <Q extends KafkaRequest<R>, R> Apis registerDelayed(
            Class<Q> request,
            BiFunction<? super Q, MockRequestContext, ? extends CompletionStage<? extends R>> handler) {
        BiFunction<Object, MockRequestContext, CompletionStage<Object>> former = handlers.put(
                request,
                (requested, context) ->
                        handler.apply(request.cast(requested), context).thenApply(response -> response));
        if (former != null) {
            throw new IllegalStateException("A handler for " + request.getSimpleName() + " is already registered.");
        }
        return this;
    }

    /** Runs around the handler of a request type. */
    public interface Interceptor<Q, R> {

        /** Handles a request, for which it calls the handler once, now or later. */
        CompletionStage<R> handle(Q request, MockRequestContext context, Supplier<CompletionStage<R>> handler);
    }

    /** Wraps the handler of a request type, which must already be registered. */
    public <Q extends KafkaRequest<R>, R> void intercept(
            Class<Q> request, Class<R> response, Interceptor<Q, R> interceptor) {
        var handler = Objects.requireNonNull(handlers.remove(request), request.getSimpleName());
        registerDelayed(
                request,
                (requested, context) -> interceptor.handle(
                        requested,
                        context,
                        () -> handler.apply(requested, context).thenApply(response::cast)));
    }

    /** Returns the request types that have a handler. */
    public Set<Class<?>> types() {
        return Set.copyOf(handlers.keySet());
    }

    /**
     * Runs the handler of a request under the cluster lock. Callbacks added to the result never run under the lock.
     *
     * @return the response, or empty if the request has no handler
     */
    public Optional<CompletionStage<Object>> handle(Object request, MockRequestContext context) {
        return Optional.ofNullable(handlers.get(request.getClass()))
                .map(handler -> lock.call(() -> detach(handler.apply(request, context))));
    }

    /** Moves the completion of a delayed response out of the lock, because its callbacks run rules and write to sockets. */
    private CompletionStage<Object> detach(CompletionStage<Object> response) {
        if (response.toCompletableFuture().isDone()) {
            return response;
        }
        // Not whenCompleteAsync: it can run later callbacks on the thread that holds the lock.
        CompletableFuture<Object> detached = new CompletableFuture<>();
        response.whenComplete((body, error) -> lock.runOutside(() -> {
            if (error == null) {
                detached.complete(body);
            } else {
                detached.completeExceptionally(error);
            }
        }));
        return detached;
    }
}
