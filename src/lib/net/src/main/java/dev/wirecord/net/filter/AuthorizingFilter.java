package dev.wirecord.net.filter;

import dev.wirecord.conversation.ApiKeys;
import dev.wirecord.conversation.KafkaError;
import dev.wirecord.entity.Entity;
import dev.wirecord.entity.EntityMapper;
import dev.wirecord.entity.PartialRejection;
import dev.wirecord.schema.EntityType;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** Rejects the entities of a request that a policy denies, forwards the rest, and drops denied ones from the response. */
final class AuthorizingFilter implements Filter {

    private static final int FIRST_FETCH_WITH_SESSION = 7;

    private final EntityPolicy policy;

    AuthorizingFilter(EntityPolicy policy) {
        this.policy = Objects.requireNonNull(policy, "policy");
    }

    @Override
    public CompletionStage<Response> filter(Request request, FilterContext context, Next next) {
        List<Entity> entities = request.entities();
        return verdicts(entities, true, context).thenCompose(verdicts -> {
            Optional<PartialRejection> rejection = verdicts.allowAll(entities)
                    ? Optional.empty()
                    : PartialRejection.of(request.codecs().registry(), request.frame(), verdicts::of);
            return rejection.isPresent()
                    ? reject(request, rejection.get(), context, next)
                    : forward(request, context, next);
        });
    }

    private CompletionStage<Response> reject(
            Request request, PartialRejection rejection, FilterContext context, Next next) {
        Optional<ByteBuffer> remaining = rejection.remainingRequest();
        if (remaining.isEmpty()) {
            return CompletableFuture.completedFuture(
                    rejection.response().map(request::responseFrom).orElse(Response.disconnect()));
        }
        // A producer with acks=0 can only learn of an error from the closed connection, as with a broker.
        return forward(request.withFrame(new FrameParts(remaining.get())), context, next)
                .thenApply(response -> response.hasBody()
                        ? request.responseFrom(rejection.merge(response.frame()))
                        : Response.disconnect());
    }

    private CompletionStage<Response> forward(Request request, FilterContext context, Next next) {
        return next.send(request).thenCompose(response -> {
            List<Entity> entities = response.entities();
            return verdicts(entities, false, context)
                    .thenApply(verdicts -> verdicts.allowAll(entities) ? response : hide(request, response, verdicts));
        });
    }

    /**
     * Drops the denied entities of a response. A fetch session would go on fetching them without the client ever seeing an
     * error, so it is reset: the client's next request names all topics again, and the denied ones are rejected.
     */
    private static Response hide(Request request, Response response, Verdicts verdicts) {
        if (request.apiKey() == ApiKeys.FETCH && request.apiVersion() >= FIRST_FETCH_WITH_SESSION) {
            return request.error(KafkaError.INVALID_FETCH_SESSION_EPOCH);
        }
        return request.apiKey() == ApiKeys.SHARE_FETCH
                ? request.error(KafkaError.INVALID_SHARE_SESSION_EPOCH)
                : response.rename(verdicts);
    }

    private CompletionStage<Verdicts> verdicts(List<Entity> entities, boolean isRequest, FilterContext context) {
        List<UUID> ids = new ArrayList<>();
        for (Entity entity : entities) {
            // A client can put an allowed name beside a denied id, and brokers prefer the id.
            if (isRequest || entity.name().isEmpty()) {
                entity.topicId().ifPresent(ids::add);
            }
        }
        return context.topicNames(ids).thenApply(names -> new Verdicts(names, isRequest, context));
    }

    /** The policy's decisions on one message, whose topic ids have been resolved. As a mapper it drops what is denied. */
    private final class Verdicts implements EntityMapper {

        private final Map<UUID, String> names;
        private final boolean isRequest;
        private final FilterContext context;

        Verdicts(Map<UUID, String> names, boolean isRequest, FilterContext context) {
            this.names = names;
            this.isRequest = isRequest;
            this.context = context;
        }

        boolean allowAll(List<Entity> entities) {
            for (Entity entity : entities) {
                if (of(entity) != KafkaError.NONE) {
                    return false;
                }
            }
            return true;
        }

        KafkaError of(Entity entity) {
            if (entity.isPattern()) {
                return checked(policy.checkPattern(entity, context));
            }
            KafkaError error =
                    entity.name().map(name -> ofName(entity.type(), name)).orElse(KafkaError.NONE);
            boolean needsId =
                    error == KafkaError.NONE && (isRequest || entity.name().isEmpty());
            return needsId ? entity.topicId().map(this::ofId).orElse(KafkaError.NONE) : error;
        }

        private KafkaError ofName(EntityType type, String name) {
            return checked(policy.check(type, name, context));
        }

        /** Denies an unknown id, because its topic could exist by the time that the broker reads the request. */
        private KafkaError ofId(UUID id) {
            String name = names.get(id);
            return name == null ? KafkaError.UNKNOWN_TOPIC_ID : ofName(EntityType.TOPIC_NAME, name);
        }

        private static KafkaError checked(KafkaError verdict) {
            return Objects.requireNonNull(verdict, "an EntityPolicy returned null instead of NONE");
        }

        @Override
        public @Nullable String map(EntityType type, String name) {
            return ofName(type, name) == KafkaError.NONE ? name : null;
        }

        @Override
        public boolean keepsTopicId(UUID id) {
            return ofId(id) == KafkaError.NONE;
        }

        @Override
        public @Nullable String mapPattern(Entity pattern) {
            return of(pattern) == KafkaError.NONE ? pattern.name().orElse("") : null;
        }
    }
}
