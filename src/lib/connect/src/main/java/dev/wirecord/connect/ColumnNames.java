package dev.wirecord.connect;

import dev.wirecord.json.internal.JacksonCases;
import dev.wirecord.json.internal.JsonNames;
import dev.wirecord.json.internal.StructOutline;
import dev.wirecord.json.internal.StructOutline.Field;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Matches a source's columns to the fields of an event by name, for which {@code order_id} is {@code orderId}. Every other
 * meaning of a column takes precedence. Thread-safe.
 */
final class ColumnNames {

    // Empty if several fields of the struct have that normalized name.
    private final Map<StructOutline, Map<String, Optional<String>>> normalized = new ConcurrentHashMap<>();

    /**
     * Gives each column that only matches when normalized the name of its field.
     *
     * @param structs one struct, or all cases of a sealed interface
     * @return the given list if no column is renamed
     * @throws FieldException if a renamed column has the same field as another
     */
    List<SourceMember> rename(List<StructOutline> structs, List<SourceMember> members) {
        List<SourceMember> renamed = null;
        for (int i = 0; i < members.size(); i++) {
            SourceMember member = members.get(i);
            String name = fieldName(structs, member);
            if (name != null) {
                renamed = renamed == null ? new ArrayList<>(members) : renamed;
                renamed.set(i, new SourceMember(name, member.schema(), member.value()));
            }
        }
        if (renamed == null) {
            return members;
        }
        for (StructOutline struct : structs) {
            requireDistinct(struct, members, renamed);
        }
        return renamed;
    }

    private @Nullable String fieldName(List<StructOutline> structs, SourceMember member) {
        for (StructOutline struct : structs) {
            if (struct.field(member.name()) != null) {
                return null;
            }
        }
        String key = normalize(member.name());
        for (StructOutline struct : structs) {
            Optional<String> name =
                    normalized.computeIfAbsent(struct, ColumnNames::index).getOrDefault(key, Optional.empty());
            if (name.isPresent()) {
                return hasOtherMeaning(structs, member) ? null : name.get();
            }
        }
        return null;
    }

    /** Returns whether the column is one of the converter's own, or one that Jackson adds. */
    private static boolean hasOtherMeaning(List<StructOutline> structs, SourceMember member) {
        String name = member.name();
        for (StructOutline struct : structs) {
            if (struct.mayBeTypeId(name)) {
                return true;
            }
        }
        return SourceValues.isReserved(name)
                || (SourceMember.isObject(member.value())
                        && JacksonCases.isEmptyTaggedFields(SourceMember.literal(member.schema(), member.value())));
    }

    private static void requireDistinct(StructOutline struct, List<SourceMember> given, List<SourceMember> renamed) {
        SourceMember[] seen = new SourceMember[struct.fields().size()];
        for (int i = 0; i < given.size(); i++) {
            Field field = struct.field(renamed.get(i).name());
            if (field == null) {
                continue;
            }
            SourceMember earlier = seen[field.index()];
            if (earlier != null) {
                throw FieldException.in(
                        given.get(i).name(),
                        new IllegalArgumentException("the object also has this field as " + earlier.name()));
            }
            seen[field.index()] = given.get(i);
        }
    }

    private static Map<String, Optional<String>> index(StructOutline struct) {
        Map<String, Optional<String>> names = new HashMap<>();
        JsonNames.indexes(struct.schema())
                .forEach((name, index) -> names.merge(
                        normalize(name),
                        Optional.of(struct.field(index).name()),
                        (first, second) -> first.equals(second) ? first : Optional.empty()));
        return names;
    }

    private static String normalize(String name) {
        StringBuilder key = new StringBuilder(name.length());
        for (int i = 0; i < name.length(); i++) {
            char c = name.charAt(i);
            // Other characters outside ASCII count, so that no two names in another script become equal.
            if (c > 0x7f || Character.isLetterOrDigit(c)) {
                key.append(Character.toLowerCase(c));
            }
        }
        return key.toString();
    }
}
