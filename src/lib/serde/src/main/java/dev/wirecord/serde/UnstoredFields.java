package dev.wirecord.serde;

import dev.wirecord.codec.MessageCodec;
import dev.wirecord.logical.Events;
import dev.wirecord.type.TaggedFields;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Warns about fields whose values a codec loses. It checks each codec once, and never throws. */
final class UnstoredFields {

    // For each class, because an application creates many serializers, and may load a class in several loaders.
    private static final ClassValue<Set<String>> CHECKED = new ClassValue<>() {
        @Override
        protected Set<String> computeValue(Class<?> type) {
            return ConcurrentHashMap.newKeySet();
        }
    };

    private UnstoredFields() {}

    /** Warns about fields that a class has at run time and its codec lacks, as after an upgrade of a shared superclass. */
    static void warn(MessageCodec<?> codec) {
        once(codec, "unstored", () -> {
            if (Events.isEvent(codec.schema())) {
                StoredClasses.of(codec).forEach((type, unstored) -> {
                    if (!unstored.isEmpty()) {
                        Warnings.log(type.getName() + " has the fields " + unstored + ", which the codec of "
                                + codec.recordType().getName() + " lacks, so their values are lost. Recompile the event"
                                + " against the classes that it runs with");
                    }
                });
            }
        });
    }

    /** Warns if a copy that is being serialized cannot keep the other fields of its original. */
    static void warnIfCopyDropsFields(MessageCodec<?> copy) {
        once(copy, "copy", () -> {
            List<String> lossy = StoredClasses.of(copy).keySet().stream()
                    .filter(type -> DeclaredType.fields(type).noneMatch(field -> field.getType() == TaggedFields.class))
                    .map(Class::getName)
                    .toList();
            if (!lossy.isEmpty()) {
                Warnings.log(copy.recordType().getName() + " is serialized as a copy of " + TypeHeader.nameOf(copy)
                        + ", so a value that was read, such as a dead letter, loses the fields that only the original"
                        + " has. Add a TaggedFields component to " + String.join(" and ", lossy)
                        + ". This is logged once");
            }
        });
    }

    private static void once(MessageCodec<?> codec, String subject, Runnable check) {
        try {
            if (CHECKED.get(codec.recordType())
                    .add(subject + " " + codec.getClass().getName())) {
                check.run();
            }
        } catch (RuntimeException | LinkageError ignored) {
            // Reflection fails in a native image, or if the class of a transient field is missing.
        }
    }
}
