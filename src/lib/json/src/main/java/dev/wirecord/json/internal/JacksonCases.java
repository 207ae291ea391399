package dev.wirecord.json.internal;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.wirecord.json.internal.StructOutline.Field;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Finds the case of a sealed interface in Jackson's JSON: by its type id, or else by the names of its components. */
final class JacksonCases {

    private JacksonCases() {}

    /** Returns the object with the case as its only member, or null unless the JSON identifies exactly one case. */
    static @Nullable JsonNode toUnion(StructOutline union, JsonNode json) {
        if (!(json instanceof ObjectNode object)) {
            return null;
        }
        List<JsonNode> matches = new ArrayList<>();
        for (Map.Entry<String, JsonNode> member : object.properties()) {
            JsonNode value = member.getValue();
            // The text of a component could equal a case's name by chance.
            if (union.fields().stream().anyMatch(each -> has(each, member.getKey()))) {
                continue;
            }
            Field byKey = object.size() == 1 && value.isObject() ? named(union, member.getKey()) : null;
            if (byKey != null) {
                matches.add(wrap(byKey, value));
            }
            Field byValue = value.isTextual() ? named(union, value.textValue()) : null;
            if (byValue != null) {
                ObjectNode rest = JsonNodeFactory.instance.objectNode().setAll(object);
                matches.add(wrap(byValue, rest.without(member.getKey())));
            }
        }
        if (matches.isEmpty()) {
            return deduce(union, object);
        }
        return matches.size() == 1 ? matches.get(0) : null;
    }

    // An empty object is also what remains of an unknown case, so it identifies none.
    private static @Nullable JsonNode deduce(StructOutline union, ObjectNode object) {
        List<String> names = object.properties().stream()
                .filter(member -> !member.getValue().equals(JacksonForms.NO_TAGGED_FIELDS))
                .map(Map.Entry::getKey)
                .toList();
        boolean isUnion = names.size() == 1
                && union.field(names.get(0)) != null
                && object.get(names.get(0)).isObject();
        Field match = names.isEmpty() || isUnion
                ? null
                : only(union, each -> names.stream().allMatch(name -> has(each, name)));
        return match == null ? null : wrap(match, object);
    }

    /** Finds a case by a type id such as {@code card}, {@code GIFT_CARD} or {@code com.example.Payment$Card}. */
    private static @Nullable Field named(StructOutline union, String id) {
        String name = id.substring(Math.max(id.lastIndexOf('.'), id.lastIndexOf('$')) + 1)
                .replace("_", "")
                .replace("-", "");
        return only(union, each -> each.name().equalsIgnoreCase(name));
    }

    private static @Nullable Field only(StructOutline union, Predicate<Field> test) {
        List<Field> cases = union.fields().stream().filter(test).toList();
        return cases.size() == 1 ? cases.get(0) : null;
    }

    private static boolean has(Field unionCase, String component) {
        return unionCase.struct() != null && unionCase.struct().field(component) != null;
    }

    private static JsonNode wrap(Field unionCase, JsonNode content) {
        return JsonNodeFactory.instance.objectNode().set(unionCase.name(), content);
    }
}
