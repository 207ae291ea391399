package dev.wirecord.net.internal.dispatch;

import dev.wirecord.conversation.KafkaError;
import dev.wirecord.entity.Entities;
import dev.wirecord.entity.Entity;
import dev.wirecord.entity.EntityMapper;
import dev.wirecord.entity.PartialRejection;
import dev.wirecord.net.internal.InjectedError;
import dev.wirecord.schema.EntityType;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Fails some topics or groups of one request, and lets the others succeed. As a mapper it drops those that fail. */
final class PartialFailure implements EntityMapper {

    private final Dispatcher dispatcher;
    private final InjectedError<?> injected;
    private final RequestEntities entities;

    PartialFailure(Dispatcher dispatcher, InjectedError<?> injected, RequestEntities entities) {
        this.dispatcher = dispatcher;
        this.injected = injected;
        this.entities = entities;
    }

    /** Returns the response; empty if the request has to fail as a whole. */
    Optional<CompletionStage<Response>> apply(Request request, Handler next) throws IOException {
        ByteBuffer frame = request.exchange().frame();
        PartialRejection rejection =
                PartialRejection.of(dispatcher.registry(), frame, this::errorOf).orElse(null);
        if (rejection == null) {
            return Optional.empty();
        }
        Optional<ByteBuffer> remaining = rejection.remainingRequest();
        request.requireWholeResponse();
        if (remaining.isEmpty()) {
            Response local =
                    rejection.response().<Response>map(Response.Frame::new).orElse(Response.close());
            return Optional.of(
                    injected.isAfterHandling() ? next.handle(request).thenApply(local::replace) : local.now());
        }
        if (!injected.isAfterHandling()) {
            return Optional.of(forward(request.derive(remaining.get()), next, rejection::merge));
        }
        Entities walker = new Entities(dispatcher.registry());
        return Optional.of(forward(
                request, next, response -> rejection.merge(FilterStage.join(walker.rename(frame, response, this)))));
    }

    private CompletionStage<Response> forward(Request request, Handler next, UnaryOperator<ByteBuffer> addErrors)
            throws IOException {
        return next.handle(request).thenApply(response -> {
            if (response instanceof Response.Close) {
                return response;
            }
            // A producer with acks=0 can only learn of an error from the closed connection, as with a broker.
            return request.exchange().expectsResponse()
                            && dispatcher.responses().encode(request, response) instanceof Response.Frame frame
                    ? new Response.Frame(addErrors.apply(frame.bytes()))
                    : Response.close();
        });
    }

    private KafkaError errorOf(Entity entity) {
        boolean fails = !entity.isPattern()
                && entity.type() == injected.type()
                && injected.names().contains(entities.nameOf(entity));
        return fails ? injected.error() : KafkaError.NONE;
    }

    @Override
    public @Nullable String map(EntityType type, String name) {
        return type == injected.type() && injected.names().contains(name) ? null : name;
    }

    @Override
    public boolean keepsTopicId(UUID id) {
        return injected.type() != EntityType.TOPIC_NAME || !injected.names().contains(entities.nameOf(TopicKey.of(id)));
    }

    @Override
    public String mapPattern(Entity pattern) {
        return pattern.name().orElse("");
    }
}
