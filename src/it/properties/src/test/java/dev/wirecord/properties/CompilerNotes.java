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
    private final Set<String> withOtherMeaning = new HashSet<>();
    private final Set<Integer> changedDrafts = new HashSet<>();

    /** Records the notes of the build of {@code current}, which follows {@code previous}. */
    void add(List<String> notes, Generation previous, Declaration current) {
        for (String note : notes) {
            if (note.matches("(?s)\\[Lock(BytesChange|KeyChange)].*")) {
                withBytesChange.addAll(fieldsIn(note, current));
            } else if (note.matches("(?s)\\[Lock(Meaning|TimeNew|NullAllowed)].*")) {
                withOtherMeaning.addAll(fieldsIn(note, current));
            } else if (note.startsWith("[LockRenamed]")) {
                addRename(note, previous);
            } else if (note.startsWith("[LockDraftChanged]")) {
                changedDrafts.add(previous.declaration().highestStable() + 1);
            }
        }
    }

    private static Set<String> fieldsIn(String note, Declaration current) {
        Set<String> named = NumberedNames.findIn(note);
        Set<String> fields = new HashSet<>(named);
        // A note names the component, which earlier generations may know only by the field's name.
        current.types().stream()
                .flatMap(type -> type instanceof Struct struct ? struct.allFields().stream() : Stream.empty())
                .filter(field -> named.contains(field.component()))
                .forEach(field -> fields.add(field.name()));
        return fields;
    }

    private void addRename(String note, Generation previous) {
        Set<String> added = new HashSet<>(NumberedNames.findIn(note));
        added.removeIf(previous::hasEverDeclared);
        // A retired tag is reserved, so not even a note allows another field to take it.
        Set<String> former = new HashSet<>(NumberedNames.findIn(note));
        former.removeIf(name -> added.contains(name) || previous.hasRetired(name));
        added.forEach(name ->
                formerNames.computeIfAbsent(name, key -> new HashSet<>()).addAll(former));
    }

    /** Returns whether the names are equal, or notes have reported that one replaced the other. */
    boolean isSame(String one, String other) {
        String first = one.toLowerCase(Locale.ROOT);
        String second = other.toLowerCase(Locale.ROOT);
        return replaces(first, second) || replaces(second, first);
    }

    /** Returns whether a note has warned that stored values of the field may fail to decode or change their bytes. */
    boolean warnAbout(Field field) {
        return isAmong(withBytesChange, field);
    }

    /** Returns whether a note has said that the field's values are now read as something else. */
    boolean warnAboutMeaning(Field field) {
        return isAmong(withOtherMeaning, field);
    }

    /** Returns whether the field starts in a draft that a note has reported as changed. */
    boolean isInChangedDraft(Field field) {
        return changedDrafts.contains(field.versions().lowest());
    }

    private boolean isAmong(Set<String> names, Field field) {
        return names.stream().anyMatch(name -> isSame(name, field.name()) || name.equals(field.component()));
    }

    private boolean replaces(String later, String earlier) {
        return later.equals(earlier)
                || formerNames.getOrDefault(later, Set.of()).stream().anyMatch(name -> replaces(name, earlier));
    }
}
