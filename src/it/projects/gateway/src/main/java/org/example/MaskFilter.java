package org.example;

import static dev.wirecord.type.Changes.unlessNull;

import dev.wirecord.conversation.ApiKeys;
import dev.wirecord.entity.Entity;
import dev.wirecord.net.filter.*;
import dev.wirecord.record.Records;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Predicate;

/** Replaces the digits in the values of one topic: before they are stored, and in what was stored without the gateway. */
public final class MaskFilter implements Filter {

    private final String topic;

    public MaskFilter(String topic) {
        this.topic = topic;
    }

    @Override
    public CompletionStage<Response> filter(Request request, FilterContext context, Next next) {
        return switch (request.apiKey()) {
            case ApiKeys.PRODUCE ->
                ifNamed(request.entities(), context, request, masker -> request.withBody(masker.in(request.body())))
                        .thenCompose(next::send);
            case ApiKeys.FETCH, ApiKeys.SHARE_FETCH ->
                next.send(request)
                        .thenCompose(response -> ifNamed(
                                response.entities(),
                                context,
                                response,
                                masker -> request.respond(masker.in(response.body()))));
            default -> next.send(request);
        };
    }

    /** Changes a message only if it names the topic, so that the others are neither decoded nor copied. */
    private <T> CompletionStage<T> ifNamed(
            List<Entity> entities, FilterContext context, T message, Function<RecordsChange, T> change) {
        List<UUID> ids =
                entities.stream().flatMap(entity -> entity.topicId().stream()).toList();
        return context.topicNames(ids).thenApply(names -> {
            // An id that cannot be resolved could be that of the topic.
            Predicate<UUID> isTopic = id -> names.getOrDefault(id, topic).equals(topic);
            RecordsChange masker = (name, id, records) -> (name.isEmpty() ? isTopic.test(id) : name.equals(topic))
                    ? unlessNull(records, MaskFilter::mask)
                    : records;
            boolean isNamed = ids.stream().anyMatch(isTopic)
                    || entities.stream().anyMatch(each -> each.name().equals(Optional.of(topic)));
            return isNamed ? change.apply(masker) : message;
        });
    }

    private static Records mask(Records records) {
        return records.map(record -> record.value() == null ? record : record.withValue(mask(record.value())));
    }

    private static ByteBuffer mask(ByteBuffer value) {
        ByteBuffer masked = ByteBuffer.allocate(value.remaining());
        while (value.hasRemaining()) {
            byte next = value.get();
            masked.put(next >= '0' && next <= '9' ? (byte) '*' : next);
        }
        return masked.flip();
    }
}
