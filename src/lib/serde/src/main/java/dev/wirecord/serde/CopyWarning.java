package dev.wirecord.serde;

import dev.wirecord.codec.MessageCodec;
import dev.wirecord.serde.StoredClasses.StoredClass;
import dev.wirecord.type.TaggedFields;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;

/** Warns once for each copy of an event that cannot keep the other fields of its original. */
final class CopyWarning {

    // For each class, because an application creates many serializers, and may load a class in several loaders.
    private static final ClassValue<AtomicBoolean> IS_CHECKED = new ClassValue<>() {
        @Override
        protected AtomicBoolean computeValue(Class<?> type) {
            return new AtomicBoolean();
        }
    };

    private CopyWarning() {}

    /** Logs the warning for a copy that is being serialized, if it drops fields. */
    static void check(MessageCodec<?> copy) {
        if (IS_CHECKED.get(copy.recordType()).getAndSet(true)) {
            return;
        }
        List<String> lossy = StoredClasses.of(copy).stream()
                .filter(stored -> stored.fields().stream().noneMatch(field -> field.getType() == TaggedFields.class))
                .map(StoredClass::type)
                .map(Class::getName)
                .toList();
        if (!lossy.isEmpty()) {
            Warnings.log(copy.recordType().getName() + " is serialized as a copy of " + TypeHeader.nameOf(copy)
                    + ", so a value that was read, such as a dead letter, loses the fields that only the original"
                    + " has. Add a TaggedFields component to " + String.join(" and ", lossy)
                    + ". This is logged once");
        }
    }
}
