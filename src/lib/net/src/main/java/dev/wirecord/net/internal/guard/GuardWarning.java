package dev.wirecord.net.internal.guard;

import dev.wirecord.codec.MessageCodec;
import dev.wirecord.logical.Layouts;
import dev.wirecord.net.internal.Catalog;
import dev.wirecord.net.internal.guard.SchemaCompletion.Match;
import dev.wirecord.net.internal.limits.SafeLogger;
import dev.wirecord.schema.FieldSchema;
import dev.wirecord.schema.ScalarType;
import dev.wirecord.schema.Versions;
import java.lang.System.Logger.Level;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Warns if a guard finds fewer fields in a user's record than in Kafka's. Thread-safe. */
final class GuardWarning {

    /** Static, because a program may create a chain for each connection. */
    private static final Set<String> CHECKED = ConcurrentHashMap.newKeySet();

    private GuardWarning() {}

    /**
     * Logs the warning if it applies, once for each guard and record.
     *
     * @param read the codec whose schema the guard reads, which is either the completed one or the record's own
     */
    static void check(Guard guard, CompletedCodec<?> codec, MessageCodec<?> read) {
        boolean isCompleted = read instanceof CompletedCodec;
        // With the message name, because the codecs of the command's schema files all have one record class.
        if (!CHECKED.add(guard + " " + isCompleted + " " + codec.recordType().getName() + " " + codec.name())) {
            return;
        }
        boolean lacksMessageName = guard == Guard.ENTITIES && !isCompleted;
        Set<String> missed = new LinkedHashSet<>();
        Versions shared = codec.versions().intersect(codec.kafka().versions());
        for (int version = shared.lowest(); version <= shared.highest(); version++) {
            List<GuardedField> required = GuardedField.required(guard, codec.kafka().schema(), version);
            List<GuardedField> offered = required.isEmpty() ? List.of() : GuardedField.offered(read.schema(), version);
            for (GuardedField field : required) {
                Optional<Match> match = codec.completion().match(field.path(), version);
                boolean isFound = match.map(each -> isOffered(field, isCompleted ? each.completed() : each.own().schema(), offered))
                        .orElseGet(() -> count(offered, field) >= count(required, field));
                if (!isFound) {
                    String path = match.map(each -> each.own().path()).orElse("Kafka's " + field.path());
                    missed.add(lacksMessageName ? path : path + " (" + advice(field, match) + ")");
                }
            }
        }
        if (!missed.isEmpty()) {
            SafeLogger.of(GuardWarning.class).log(Level.WARNING, text(guard, codec, missed, lacksMessageName));
        }
    }

    /** Compares names and marks and not whole fields, because the completion wraps the elements of some arrays. */
    private static boolean isOffered(GuardedField required, FieldSchema field, List<GuardedField> offered) {
        return offered.stream()
                .anyMatch(each -> each.isLike(required)
                        && each.field().name().equals(field.name())
                        && each.field().entityType() == field.entityType()
                        && Layouts.valueType(each.field()).equals(Layouts.valueType(field)));
    }

    private static long count(List<GuardedField> fields, GuardedField like) {
        return fields.stream().filter(like::isLike).count();
    }

    private static String advice(GuardedField required, Optional<Match> match) {
        String attribute =
                switch (required.need()) {
                    case ENTITY_TYPE -> "@KafkaField(entityType = EntityType." + required.value() + ")";
                    case NAME -> "@KafkaField(name = \"" + required.field().name() + "\")";
                    case TYPE -> "the type Records";
                };
        if (match.isEmpty()) {
            return "declare it, and the fields that contain it, with Kafka's names, types and tags";
        }
        OwnField own = match.get().own();
        if (own.isInMap()) {
            return "replace the map with a list of records, and give that field " + attribute;
        }
        boolean needsString = Layouts.valueType(required.field()) == ScalarType.STRING
                && Layouts.valueType(own.schema()) != ScalarType.STRING;
        return (needsString ? "make it a String with " : "give it ") + attribute;
    }

    private static String text(Guard guard, CompletedCodec<?> codec, Set<String> missed, boolean lacksMessageName) {
        String text = "If " + codec.recordType().getName() + " is Kafka's "
                + codec.kafka().name() + ", " + guard.misses() + " " + String.join(", ", missed) + ".";
        if (lacksMessageName) {
            return text + " Write name = \""
                    + Catalog.REGISTRY.request(codec.apiKey()).name() + "\" in the @KafkaMessage of the request.";
        }
        return guard == Guard.RENAME
                ? text + " Until you change that, tenants share these names. Afterwards, clients no longer find the"
                        + " topics and offsets that are stored under the unchanged names."
                : text;
    }
}
