package dev.wirecord.json.internal;

import com.fasterxml.jackson.databind.JsonNode;
import dev.wirecord.logical.SourceFacts;
import dev.wirecord.schema.FieldSchema;
import dev.wirecord.schema.ScalarType;
import dev.wirecord.schema.StructSchema;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The members that the JSON of a struct may have. */
final class KnownMembers {

    /** How many objects a log or dump puts around a message, at most. */
    private static final int DEEPEST = 2;

    private final StructSchema struct;
    private final List<String> names = new ArrayList<>();

    KnownMembers(StructSchema struct) {
        this.struct = struct;
        for (FieldSchema field : struct.fields()) {
            names.add(JsonNames.of(field));
            String component = SourceFacts.of(field).component();
            if (!component.isEmpty()) {
                names.add(component);
            }
            names.addAll(SourceFacts.of(field).aliases());
            if (field.type() == ScalarType.RECORDS) {
                names.add(JsonNames.sizeOf(field));
            }
        }
    }

    /** The first member of an object that is none of them. */
    Optional<String> firstUnknown(JsonNode json) {
        return json.properties().stream()
                .map(Map.Entry::getKey)
                .filter(name -> !names.contains(name)
                        && !name.equals(JsonNames.VERSION)
                        && !name.equals(JsonNames.UNKNOWN_TAGS))
                .findFirst();
    }

    /** What to say of an unknown member: the name that may have been meant. */
    String insteadOf(String unknown) {
        String question = NearestNames.question(unknown, names);
        return struct.name() + " has no such member" + (question.isEmpty() ? "" : "; " + question);
    }

    /**
     * What to say of an unknown member of a whole message. A broker's log of requests and a dump of records have the
     * message in a member, beside what else they say.
     */
    String insteadOf(String unknown, JsonNode json) {
        return inside(json, "", DEEPEST)
                .map(path -> struct.name() + " has no such member; " + path.substring(1)
                        + " looks like the message: take it alone, as jq " + path + " does")
                .orElseGet(() -> insteadOf(unknown));
    }

    private Optional<String> inside(JsonNode json, String path, int depth) {
        return json.properties().stream()
                .filter(member ->
                        !member.getValue().isEmpty() && member.getValue().isObject())
                .map(member -> {
                    String place = path + "." + member.getKey();
                    boolean isMessage = firstUnknown(member.getValue()).isEmpty();
                    return isMessage
                            ? Optional.of(place)
                            : depth > 1 ? inside(member.getValue(), place, depth - 1) : Optional.<String>empty();
                })
                .flatMap(Optional::stream)
                .findFirst();
    }
}
