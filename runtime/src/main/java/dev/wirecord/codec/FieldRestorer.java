package dev.wirecord.codec;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Sets the fields of an instance whose setters reject null or change other fields. A generated codec uses it only after
 * plain calls have failed to restore a value. Programs do not need this class. Not thread-safe.
 */
@SuppressWarnings("exports") // callers do not need JSpecify
public final class FieldRestorer {

    private record Field(Object value, Runnable setter, Supplier<? extends @Nullable Object> getter) {

        boolean hasValue() {
            try {
                return ClassValues.isSame(getter.get(), value);
            } catch (RuntimeException e) {
                // The getter may need a field that is not set yet.
                return false;
            }
        }
    }

    private final List<Field> watched = new ArrayList<>();

    /** Creates a restorer for one instance. */
    public FieldRestorer() {}

    /**
     * Calls a setter, and {@linkplain #watch watches} its field. It ignores an exception for null if the field is null
     * anyway.
     */
    public void set(
            @Nullable Object value, boolean isStored, Runnable setter, Supplier<? extends @Nullable Object> getter) {
        try {
            setter.run();
        } catch (RuntimeException e) {
            if (value != null || !isNull(getter)) {
                throw e;
            }
        }
        watch(value, isStored, setter, getter);
    }

    private static boolean isNull(Supplier<? extends @Nullable Object> getter) {
        try {
            return getter.get() == null;
        } catch (RuntimeException e) {
            return false;
        }
    }

    /**
     * Remembers a field that has its stored value now. A field whose own setter has changed the value is left alone.
     *
     * @param isStored false if the value is a default for a field that the bytes may lack
     */
    public void watch(
            @Nullable Object value, boolean isStored, Runnable setter, Supplier<? extends @Nullable Object> getter) {
        if (value != null && isStored) {
            Field field = new Field(value, setter, getter);
            if (field.hasValue()) {
                watched.add(field);
            }
        }
    }

    /** Sets each watched field again that another setter has changed. */
    public void restore() {
        // Such a call can change further fields. The limit is for two setters that overwrite each other's field.
        boolean isChanged = true;
        for (int pass = 0; isChanged && pass < watched.size(); pass++) {
            isChanged = false;
            for (Field field : watched) {
                if (!field.hasValue()) {
                    field.setter.run();
                    isChanged = true;
                }
            }
        }
    }
}
