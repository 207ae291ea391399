package dev.wirecord.codec;

import dev.wirecord.schema.MessageType;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Finds stored records by their record type number, which is unique only among the records of one type in one package. */
final class TypeIdIndex {

    private record Scope(MessageType type, String packageName) {}

    private final Map<Scope, Map<Integer, List<CodecSlot>>> scopes = new HashMap<>();

    TypeIdIndex(List<CodecSlot> slots) {
        for (CodecSlot slot : slots) {
            CodecEntry entry = slot.entry();
            scopes.computeIfAbsent(new Scope(entry.type(), packageOf(entry)), scope -> new HashMap<>())
                    .computeIfAbsent(entry.apiKey(), typeId -> new ArrayList<>())
                    .add(slot);
        }
    }

    private static String packageOf(CodecEntry entry) {
        return entry.recordName().substring(0, Math.max(0, entry.recordName().lastIndexOf('.')));
    }

    /** Returns the only record with that record type number, or throws as {@link CodecRegistry#codec(MessageType, int, String)} specifies. */
    CodecSlot find(MessageType type, int typeId, String packageName) {
        if (!type.hasApiKey()) {
            throw new IllegalArgumentException("a message of the type " + type
                    + " has no record type number; look up its codec by its record or name");
        }
        Map<Integer, List<CodecSlot>> byTypeId = scopes.get(new Scope(type, packageName));
        // A reader may skip unknown record type numbers, so a wrong package must not look like one.
        if (byTypeId == null) {
            throw LookupErrors.noRecordsInPackage(type, packageName, packagesWith(type));
        }
        List<CodecSlot> found = byTypeId.getOrDefault(typeId, List.of());
        if (found.size() != 1) {
            throw LookupErrors.notOneWithTypeId(type, typeId, packageName, found);
        }
        return found.get(0);
    }

    private List<String> packagesWith(MessageType type) {
        return scopes.keySet().stream()
                .filter(scope -> scope.type() == type)
                .map(Scope::packageName)
                .sorted()
                .toList();
    }
}
