package dev.wirecord.net.internal.guard;

import dev.wirecord.codec.MessageCodec;
import dev.wirecord.logical.Layouts;
import dev.wirecord.net.internal.Catalog;
import dev.wirecord.net.internal.guard.SchemaCompletion.Match;
import dev.wirecord.schema.FieldSchema;
import dev.wirecord.schema.ScalarType;
import dev.wirecord.schema.Versions;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Reports the fields that a guard finds in Kafka's record, but not in a user's. Thread-safe. */
final class GuardGaps {

    /** A field that the guard misses, and the record's field for it if there is one. */
    private record Miss(GuardedField required, Optional<OwnField> own) {}

    private final Guard guard;
    private final CompletedCodec<?> codec;
    private final MessageCodec<?> read;

    private GuardGaps(Guard guard, CompletedCodec<?> codec, MessageCodec<?> read) {
        this.guard = guard;
        this.codec = codec;
        this.read = read;
    }

    /**
     * Returns what the guard misses in a record, and how to correct that.
     *
     * @param read the codec whose schema the guard reads, which is either the completed one or the record's own
     */
    static Optional<String> describe(Guard guard, CompletedCodec<?> codec, MessageCodec<?> read) {
        GuardGaps gaps = new GuardGaps(guard, codec, read);
        return Optional.of(gaps.misses()).filter(misses -> !misses.isEmpty()).map(gaps::text);
    }

    private boolean isCompleted() {
        return read instanceof CompletedCodec;
    }

    private List<Miss> misses() {
        List<Miss> misses = new ArrayList<>();
        Versions shared = codec.versions().intersect(codec.kafka().versions());
        for (int version = shared.lowest(); version <= shared.highest(); version++) {
            List<GuardedField> required =
                    GuardedField.required(guard, codec.kafka().schema(), version);
            List<GuardedField> offered = required.isEmpty() ? List.of() : GuardedField.offered(read.schema(), version);
            for (GuardedField field : required) {
                Optional<Match> match = codec.completion().match(field.path(), version);
                // Without a match, a fork may still have such a field in another place.
                boolean isFound = match.isPresent()
                        ? isOffered(field, match.get(), offered)
                        : count(offered, field) >= count(required, field);
                if (!isFound) {
                    misses.add(new Miss(field, match.map(Match::own)));
                }
            }
        }
        return misses;
    }

    /** Compares names, marks and types and not whole fields, because the completion wraps the elements of some arrays. */
    private boolean isOffered(GuardedField required, Match match, List<GuardedField> offered) {
        FieldSchema field = isCompleted() ? match.completed() : match.own().schema();
        return offered.stream()
                .anyMatch(each -> each.isLike(required)
                        && each.field().name().equals(field.name())
                        && each.field().entityType() == field.entityType()
                        && Layouts.valueType(each.field()).equals(Layouts.valueType(field)));
    }

    private static long count(List<GuardedField> fields, GuardedField like) {
        return fields.stream().filter(like::isLike).count();
    }

    private String text(List<Miss> misses) {
        String start = "If " + codec.recordType().getName() + " is Kafka's "
                + codec.kafka().name() + ", " + guard.misses() + " ";
        if (guard == Guard.ENTITIES && !isCompleted()) {
            return start + list(misses, GuardGaps::path) + ". Write name = \""
                    + Catalog.REGISTRY.request(codec.apiKey()).name() + "\" in the @KafkaMessage of the request.";
        }
        String text = start + list(misses, miss -> path(miss) + " (" + advice(miss) + ")") + ".";
        if (guard == Guard.RENAME) {
            text += " Topics and offsets that are already stored under the unchanged names stay there. To keep using"
                    + " them, make the mapper return those names unchanged.";
        }
        if (misses.stream().anyMatch(miss -> isInMap(miss) || needsString(miss))) {
            text += " The other type has the same bytes, but a wire lock rejects it: delete the record's block from"
                    + " wire.lock, and run a clean build. See \"Correct a record of Kafka's API\" in the manual's lock.md.";
        }
        return text;
    }

    private static String list(List<Miss> misses, Function<Miss, String> describe) {
        return misses.stream().map(describe).distinct().collect(Collectors.joining(", "));
    }

    private static String path(Miss miss) {
        return miss.own()
                .map(OwnField::path)
                .orElse("Kafka's " + miss.required().path());
    }

    private static String advice(Miss miss) {
        if (miss.own().isEmpty()) {
            return "declare it, and the fields that contain it, with Kafka's names, types and tags";
        }
        GuardedField required = miss.required();
        String attribute = switch (required.need()) {
            case ENTITY_TYPE -> "@KafkaField(entityType = EntityType." + required.value() + ")";
            case NAME -> "@KafkaField(name = \"" + required.field().name() + "\")";
            case TYPE -> "the type Records";
        };
        if (isInMap(miss)) {
            return "replace the map with a list of records, and give that field " + attribute;
        }
        return (needsString(miss) ? "make it a String with " : "give it ") + attribute;
    }

    private static boolean isInMap(Miss miss) {
        return miss.own().filter(OwnField::isInMap).isPresent();
    }

    private static boolean needsString(Miss miss) {
        return Layouts.valueType(miss.required().field()) == ScalarType.STRING
                && miss.own()
                        .filter(own -> Layouts.valueType(own.schema()) != ScalarType.STRING)
                        .isPresent();
    }
}
