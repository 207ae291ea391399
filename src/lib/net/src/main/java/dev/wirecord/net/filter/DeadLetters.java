package dev.wirecord.net.filter;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.entity.Entity;
import dev.wirecord.record.Record;
import dev.wirecord.record.RecordHeader;
import java.nio.ByteBuffer;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Recognizes the records of one fetch that a broker has copied to the dead letter topic of a share group, past the record filter.
 * The header that names their source has the broker's name of that topic, which later filters can have changed. If one of
 * them hides the source, or renames the dead letter topic without {@code rename}, the source counts as selected.
 */
final class DeadLetters {

    /** The default of the brokers' {@code errors.deadletterqueue.topic.name.prefix}. */
    private static final String TOPIC_PREFIX = "dlq.";

    private static final String SOURCE_HEADER = "__dlq.errors.topic";

    private final Predicate<? super String> selection;

    /** Null if a filter that calls the record filter passes a context of its own. */
    private final @Nullable StepContext context;

    private final FetchRenames renames;
    private final int filter;

    /** The dead letter topics of the response that the filter does not select. */
    private final Set<String> topics = new HashSet<>();

    /** Those of them that a later filter has renamed without {@code rename}, so that no source can be mapped. */
    private final Set<String> untraceable = new HashSet<>();

    DeadLetters(Predicate<? super String> selection, FilterContext context) {
        this.selection = selection;
        this.context = context instanceof StepContext step ? step : null;
        this.renames = context instanceof StepContext step ? step.call().renames() : new FetchRenames();
        this.filter = context instanceof StepContext step ? step.index() : 0;
    }

    /** Notes an unselected topic of the response if it can have dead letters, and returns whether it can. */
    boolean addIfDeadLetterTopic(String topic) {
        boolean isAdded = isDeadLetterTopic(topic);
        if (isAdded) {
            topics.add(topic);
        }
        return isAdded;
    }

    /** Accepts the prefix in the filter's name of a topic, and in the broker's. */
    private boolean isDeadLetterTopic(String topic) {
        return hasPrefix(topic) || hasPrefix(renames.atBroker(filter, topic));
    }

    private static boolean hasPrefix(@Nullable String topic) {
        return topic != null && topic.startsWith(TOPIC_PREFIX);
    }

    /** Checks that the broker's own response has the noted topics under the names that the later mappers give them. */
    CompletionStage<Void> findBrokersNames(CodecRegistry schemas) {
        Response received =
                context == null || topics.isEmpty() ? null : context.call().fetchedResponse();
        if (context == null || received == null) {
            return CompletableFuture.completedFuture(null);
        }
        List<Entity> entities = received.entities(schemas);
        List<UUID> ids = TopicLookup.idsOf(entities, /* includesNamed= */ false);
        return TopicLookup.resolve(context.behindAllFilters(), ids)
                .thenApply(TopicLookup::requireSuccess)
                .thenAccept(resolved -> {
                    Set<@Nullable String> names = new HashSet<>();
                    entities.forEach(entity -> entity.name().ifPresent(names::add));
                    ids.stream().map(resolved::nameOf).filter(Objects::nonNull).forEach(names::add);
                    topics.stream()
                            .filter(topic -> !names.contains(renames.atBroker(filter, topic)))
                            .forEach(untraceable::add);
                });
    }

    /**
     * Returns a mapper that passes the records of the noted topics unchanged, and throws for one that can have the content of a
     * selected topic's record. Mapping it instead would decrypt it for clients that may read only the dead letters.
     */
    RecordMapper guard(RecordMapper mapper) {
        if (topics.isEmpty()) {
            return mapper;
        }
        return (topic, record, request) -> {
            if (!topics.contains(topic)) {
                return mapper.map(topic, record, request);
            }
            requireUnselectedSource(topic, record);
            return record;
        };
    }

    private void requireUnselectedSource(String topic, Record record) {
        if (record.key() == null && record.value() == null) {
            return;
        }
        for (RecordHeader header : record.headers()) {
            ByteBuffer value = header.key().equals(SOURCE_HEADER) ? header.value() : null;
            if (value != null
                    && (untraceable.contains(topic)
                            || canBeSelected(UTF_8.decode(value).toString()))) {
                throw new RecordRejectedException(
                        "the dead letter can be a copy from a topic that Filter.records selects, so"
                                + " it would bypass the mapper; select " + topic
                                + " too if its readers may get mapped records");
            }
        }
    }

    private boolean canBeSelected(String source) {
        String name = renames.atFilter(filter, source);
        // The copy of a dead letter does not name its first source.
        return name == null || isDeadLetterTopic(name) || selection.test(name);
    }
}
