package dev.wirecord.serde;

import dev.wirecord.codec.MessageCodec;
import dev.wirecord.serde.StoredClasses.StoredClass;
import dev.wirecord.type.TaggedFields;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Warns about codecs that lose or swap values. It checks each codec once, and never throws. */
final class CodecWarnings {

    // For each class, because an application creates many serializers, and may load a class in several loaders.
    private static final ClassValue<Set<String>> CHECKED = new ClassValue<>() {
        @Override
        protected Set<String> computeValue(Class<?> type) {
            return ConcurrentHashMap.newKeySet();
        }
    };

    private CodecWarnings() {}

    /** Warns if a class has changed since the codec was compiled, as after an upgrade of a shared library. */
    static void warnIfStale(MessageCodec<?> codec) {
        once(codec, "stale", () -> {
            String message = codec.recordType().getName();
            for (StoredClass stored : StoredClasses.of(codec)) {
                String type = stored.type().getName();
                if (!stored.unstoredFields().isEmpty()) {
                    Warnings.log(type + " has the fields " + stored.unstoredFields() + ", which the codec of " + message
                            + " lacks, so their values are lost. " + recompileAdvice(message));
                }
                if (stored.isReordered()) {
                    Warnings.log(type + " has its components in a different order than the codec of " + message
                            + " expects, so decoding swaps their values. " + recompileAdvice(message));
                }
            }
        });
    }

    private static String recompileAdvice(String message) {
        return "Recompile " + message + " against the classes that it runs with";
    }

    /** Warns if a copy that is being serialized cannot keep the other fields of its original. */
    static void warnIfCopyDropsFields(MessageCodec<?> copy) {
        once(copy, "copy", () -> {
            List<String> lossy = StoredClasses.of(copy).stream()
                    .map(StoredClass::type)
                    .filter(type -> DeclaredType.fields(type).stream()
                            .noneMatch(field -> field.getType() == TaggedFields.class))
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
        } catch (RuntimeException | Error ignored) {
            // Reflection fails if the class of a transient field is missing, and in a native image that lacks the
            // metadata. The errors of a native image are not all linkage errors.
        }
    }
}
