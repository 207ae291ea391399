package dev.wirecord.json.internal;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.wirecord.json.internal.StructOutline.Field;
import dev.wirecord.logical.Events;
import dev.wirecord.logical.LogicalType.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Finds the case of a sealed interface in Jackson's JSON: by its type id, or else by the names of its components. */
public final class JacksonCases {

    private JacksonCases() {}

    /**
     * A case, and where its components are.
     *
     * @param typeId the member that names the case; null if it is a component, or the case was deduced from those
     * @param isWrapper whether the components are inside that member, and not beside it
     */
    public record Match(Field unionCase, @Nullable String typeId, boolean isWrapper) {}

    /** Returns the only field of a sealed event, whose case Jackson writes alone; null for any other message. */
    public static @Nullable Field sealedEvent(MessageForms forms) {
        StructOutline body = forms.outline();
        return Events.isEvent(forms.schema())
                        && body.fields().size() == 1
                        && body.field(0).kind() == Kind.UNION
                ? body.field(0)
                : null;
    }

    /** Returns whether a member's value is what Jackson writes for empty {@code TaggedFields}, which the encoder ignores. */
    public static boolean isEmptyTaggedFields(@Nullable JsonNode value) {
        return JacksonForms.NO_TAGGED_FIELDS.equals(value);
    }

    /** Returns the object with the case as its only member, or null unless the JSON identifies exactly one case. */
    static @Nullable JsonNode toUnion(StructOutline union, JsonNode json) {
        Match match = json instanceof ObjectNode object ? find(union, object) : null;
        if (match == null) {
            return null;
        }
        ObjectNode rest = JsonNodeFactory.instance.objectNode().setAll((ObjectNode) json);
        JsonNode typeId = match.typeId() == null ? null : rest.remove(match.typeId());
        return JsonNodeFactory.instance.objectNode().set(match.unionCase().name(), match.isWrapper() ? typeId : rest);
    }

    /** Returns the case of an object, or null unless it identifies exactly one. */
    public static @Nullable Match find(StructOutline union, ObjectNode object) {
        Field declared =
                only(union, each -> each.struct() != null && each.struct().typeIdMember(object) != null);
        if (declared != null && declared.struct() != null) {
            String member = Objects.requireNonNull(declared.struct().typeIdMember(object));
            // The type id may be one of the case's fields too.
            return new Match(
                    declared,
                    has(declared, member) ? null : member,
                    object.get(member).isObject());
        }
        List<Match> matches = new ArrayList<>();
        for (Map.Entry<String, JsonNode> member : object.properties()) {
            JsonNode value = member.getValue();
            // The text of a component could equal a case's name by chance.
            if (union.fields().stream().anyMatch(each -> hasWithoutAliases(each, member.getKey()))) {
                continue;
            }
            Field byKey = object.size() == 1 && value.isObject() ? named(union, member.getKey()) : null;
            if (byKey != null) {
                matches.add(new Match(byKey, member.getKey(), /* isWrapper= */ true));
            }
            Field byValue = value.isTextual() ? named(union, value.textValue()) : null;
            if (byValue != null) {
                matches.add(new Match(byValue, member.getKey(), /* isWrapper= */ false));
            }
        }
        if (matches.isEmpty()) {
            return deduce(union, object);
        }
        return matches.size() == 1 ? matches.get(0) : null;
    }

    // An empty object is also what remains of an unknown case, so it identifies none.
    private static @Nullable Match deduce(StructOutline union, ObjectNode object) {
        List<String> names = object.properties().stream()
                .filter(member -> !member.getValue().equals(JacksonForms.NO_TAGGED_FIELDS))
                .map(Map.Entry::getKey)
                .toList();
        boolean isUnion = names.size() == 1
                && union.field(names.get(0)) != null
                && object.get(names.get(0)).isObject();
        if (names.isEmpty() || isUnion) {
            return null;
        }
        // An alias must not make an object ambiguous that identifies a case without it.
        Field match = only(union, each -> names.stream().allMatch(name -> hasWithoutAliases(each, name)));
        if (match == null) {
            match = only(union, each -> names.stream().allMatch(name -> has(each, name)));
        }
        return match == null ? null : new Match(match, null, /* isWrapper= */ false);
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

    private static boolean hasWithoutAliases(Field unionCase, String component) {
        Field field = unionCase.struct() == null ? null : unionCase.struct().field(component);
        return field != null && !field.facts().aliases().contains(component);
    }

    private static boolean has(Field unionCase, String component) {
        return unionCase.struct() != null && unionCase.struct().field(component) != null;
    }
}
