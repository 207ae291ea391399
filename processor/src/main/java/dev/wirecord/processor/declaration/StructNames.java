package dev.wirecord.processor.declaration;

import dev.wirecord.processor.diagnostic.Located;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import javax.lang.model.element.TypeElement;

/** Derives schema names for the records of one message that share a simple name. They may be a library's. */
final class StructNames {

    private final TypeElement message;
    private final Map<TypeElement, String> derived = new HashMap<>();

    StructNames(TypeElement message) {
        this.message = message;
    }

    /** Returns the name of a record that has no {@code name} attribute. */
    String of(TypeElement record) {
        return derived.getOrDefault(record, record.getSimpleName().toString());
    }

    /**
     * Renames each record whose name is written on another record or used by an earlier one.
     *
     * @param records the structs of the message, with the message itself first unless a struct may have its name
     * @return whether a name has changed, so that the message must be read again
     */
    boolean separate(Collection<StructDeclaration> records) {
        Set<String> taken = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
        records.forEach(
                record -> taken.addAll(ReservedNames.generatedFor(record.name().value())));
        Set<String> used = new HashSet<>();
        boolean isChanged = false;
        for (StructDeclaration record : records.stream()
                .sorted(Comparator.comparing(each -> !each.name().written() && !message.equals(each.element())))
                .toList()) {
            Located<String> name = record.name();
            if (!used.add(name.value()) && !name.written()) {
                derived.put(record.element(), qualified(record, taken));
                isChanged = true;
            }
        }
        return isChanged;
    }

    /** Returns the simple name after that of the enclosing class or package, and with a number if that is taken too. */
    private static String qualified(StructDeclaration record, Set<String> taken) {
        List<String> parts = List.of(record.className().canonicalName().split("\\.", -1));
        String owner = parts.size() < 2 ? "" : TypeNames.fieldName(parts.get(parts.size() - 2));
        String base = owner + record.className().simpleName();
        String name = base;
        for (int i = 2; taken.contains(name) || ReservedNames.isStruct(name); i++) {
            name = base + i;
        }
        taken.addAll(ReservedNames.generatedFor(name));
        return name;
    }
}
