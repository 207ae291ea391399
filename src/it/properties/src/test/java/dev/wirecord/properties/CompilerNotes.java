package dev.wirecord.properties;

import dev.wirecord.properties.JavaType.Struct;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** What the lock's notes have told the author of one message, in all of its generations. */
final class CompilerNotes {

    private final Map<String, Set<String>> formerNames = new HashMap<>();
    private final Set<String> withBytesChange = new HashSet<>();

    /** Records the notes of the build of {@code current}, which follows {@code previous}. */
    void add(List<String> notes, Generation previous, Declaration current) {
        for (String note : notes) {
            // These only describe losses and errors that the model allows anyway.
            if (note.startsWith("[LockTagDropped]") || note.startsWith("[LockEnumClosed]")) {
                continue;
            }
            if (note.startsWith("[LockBytesChange]")) {
                Set<String> named = new HashSet<>(NumberedNames.findIn(note));
                withBytesChange.addAll(named);
                // A note names the component, which earlier generations may know only by the field's name.
                current.types().stream()
                        .flatMap(type -> type instanceof Struct struct ? struct.fields().stream() : Stream.empty())
                        .filter(field -> named.contains(field.component()))
                        .forEach(field -> withBytesChange.add(field.name()));
                continue;
            }
            Set<String> added = new HashSet<>(NumberedNames.findIn(note));
            added.removeIf(previous::hasEverDeclared);
            // A retired tag is reserved, so not even a note allows another field to take it.
            Set<String> former = new HashSet<>(NumberedNames.findIn(note));
            former.removeIf(name -> added.contains(name) || previous.hasRetired(name));
            added.forEach(name ->
                    formerNames.computeIfAbsent(name, key -> new HashSet<>()).addAll(former));
        }
    }

    /** Returns whether the names are equal, or notes have reported that one replaced the other. */
    boolean isSame(String one, String other) {
        String first = one.toLowerCase(Locale.ROOT);
        String second = other.toLowerCase(Locale.ROOT);
        return replaces(first, second) || replaces(second, first);
    }

    /** Returns whether a note has warned that stored values of the field may fail to decode or change their bytes. */
    boolean warnAbout(Field field) {
        return withBytesChange.stream().anyMatch(name -> isSame(name, field.name()) || name.equals(field.component()));
    }

    private boolean replaces(String later, String earlier) {
        return later.equals(earlier)
                || formerNames.getOrDefault(later, Set.of()).stream().anyMatch(name -> replaces(name, earlier));
    }
}
