package dev.wirecord.codec;

import dev.wirecord.schema.ArrayType;
import dev.wirecord.schema.FieldSchema;
import dev.wirecord.schema.FieldType;
import dev.wirecord.schema.MessageSchema;
import dev.wirecord.schema.ScalarType;
import dev.wirecord.schema.StructSchema;
import dev.wirecord.schema.Versions;
import dev.wirecord.walk.Place;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Finds the field at which writing failed, by reading what was written as the schema says, up to its end. Paths are those
 * of {@link Place}.
 */
final class FieldFinder {

    /** How generated codecs name the method that refuses values of a struct, before anything of it is written. */
    private static final Pattern CHECK = Pattern.compile("require(.*)Representable");

    /** A part of a path, the struct that begins there or null, and whether that struct is a single Java value. */
    private record Step(String text, @Nullable StructSchema struct, boolean isSingleValue) {}

    private final MessageSchema message;
    private final int version;
    private final WrittenPart written;

    // From the message inwards. It is filled on the way back from where the bytes end.
    private final Deque<Step> steps = new ArrayDeque<>();

    private FieldFinder(MessageSchema message, int version, WrittenPart written) {
        this.message = message;
        this.version = version;
        this.written = written;
    }

    /**
     * The path of the value that was refused, or null when it is not found.
     *
     * @param field the field that the error names, or null
     */
    static <T> @Nullable String find(
            RuntimeException error, String field, MessageCodec<T> codec, int version, T value) {
        if (field == null) {
            return findLast(codec, version, value);
        }
        FieldFinder finder = walk(codec, version, value);
        if (finder == null) {
            return null;
        }
        String struct = refusedStruct(error, codec);
        if (struct == null) {
            // Either a write method names a struct that is null, or the codec is written by hand. Then the struct that
            // has the field is known only if there is no other.
            boolean isFlat = finder.steps.stream().allMatch(step -> step.struct() == null);
            return isFlat ? field : finder.path(field, field);
        }
        return finder.path(struct, field);
    }

    /** Returns the path of the value at which writing failed; null if it is not found. */
    static <T> @Nullable String findLast(MessageCodec<T> codec, int version, T value) {
        FieldFinder finder = walk(codec, version, value);
        if (finder == null || finder.steps.isEmpty()) {
            return null;
        }
        return finder.path(
                finder.steps.stream().filter(Step::isSingleValue).findFirst().orElse(finder.steps.getLast()));
    }

    /** Returns the path of a field of the named struct, at whose start writing failed; null if it is not found. */
    static <T> @Nullable String findIn(String struct, String field, MessageCodec<T> codec, int version, T value) {
        FieldFinder finder = walk(codec, version, value);
        return finder == null ? null : finder.path(struct, field);
    }

    private static <T> @Nullable FieldFinder walk(MessageCodec<T> codec, int version, T value) {
        WrittenPart written = value == null ? null : WrittenPart.of(codec, value, version);
        if (written == null) {
            return null;
        }
        FieldFinder finder = new FieldFinder(codec.schema(), version, written);
        finder.endsIn(finder.message.body());
        return finder;
    }

    /** The struct whose values were refused, empty for the message itself; null when the codec was not generated. */
    static @Nullable String refusedStruct(RuntimeException error, MessageCodec<?> codec) {
        for (StackTraceElement frame : error.getStackTrace()) {
            Matcher check = CHECK.matcher(frame.getMethodName());
            if (frame.getClassName().equals(codec.getClass().getName()) && check.matches()) {
                return check.group(1);
            }
        }
        return null;
    }

    private @Nullable String path(String struct, String field) {
        if (struct.isEmpty()) {
            return field;
        }
        for (Step step : steps) {
            if (step.struct() != null && step.struct().name().equals(struct)) {
                // The struct itself is what is null when it is named and not one of its fields.
                return path(step) + (field.equals(struct) ? "" : "." + field);
            }
        }
        return null;
    }

    /** The path down to that step. */
    @SuppressWarnings("ReferenceEquality") // a path can contain equal steps
    private String path(Step last) {
        StringBuilder path = new StringBuilder();
        for (Step step : steps) {
            path.append(path.length() == 0 || step.text().startsWith("[") ? "" : ".")
                    .append(step.text());
            if (step == last) {
                break;
            }
        }
        return path.toString();
    }

    /** Reads a struct, and returns whether what was written ends in it. */
    private boolean endsIn(StructSchema struct) {
        Versions flexible = struct.flexible(message.flexible());
        for (FieldSchema field : struct.fields()) {
            if (field.isPositional(version) && endsIn(field, field.isCompact(version, flexible))) {
                return true;
            }
        }
        return flexible.contains(version) && endsInTagSection(struct);
    }

    private boolean endsIn(FieldSchema field, boolean compact) {
        boolean isOver;
        if (field.type() instanceof ArrayType array) {
            isOver = endsIn(array, compact, Place.isSingleValue(field));
        } else if (field.type() instanceof StructSchema struct) {
            isOver = field.isNullable(version) ? endsInNullable(struct) : endsIn(struct);
        } else {
            isOver = endsIn((ScalarType) field.type(), compact);
        }
        StructSchema struct = field.type() instanceof StructSchema own ? own : null;
        return isOver
                && begin(new Step(Place.component(field.name()), struct, struct != null && Place.isSingleValue(field)));
    }

    private boolean begin(Step step) {
        steps.addFirst(step);
        return true;
    }

    private boolean endsInNullable(StructSchema struct) {
        if (written.isOver()) {
            return true;
        }
        boolean isPresent = written.next() == 1;
        return isPresent && endsIn(struct);
    }

    private boolean endsIn(ArrayType array, boolean compact, boolean hasSingleValues) {
        if (written.isOver()) {
            return true;
        }
        FieldType element = array.element();
        StructSchema struct = element instanceof StructSchema schema ? schema : null;
        int count = length(compact, Integer.BYTES);
        for (int i = 0; i < count; i++) {
            if (struct != null ? endsIn(struct) : endsIn((ScalarType) element, compact)) {
                return begin(new Step("[" + i + "]", struct, hasSingleValues));
            }
        }
        return false;
    }

    private boolean endsIn(ScalarType type, boolean compact) {
        if (written.isOver()) {
            return true;
        }
        if (type.isFixedSize()) {
            written.skip(type.size());
        } else {
            int length = length(compact, type == ScalarType.STRING ? Short.BYTES : Integer.BYTES);
            skipData(length, type == ScalarType.STRING);
        }
        return false;
    }

    private int length(boolean compact, int size) {
        return compact ? written.nextUnsignedVarint() - 1 : written.nextInt(size);
    }

    private void skipData(int length, boolean isText) {
        written.skip(isText || length < WrittenPart.LEFT_OUT_FROM ? Math.max(0, length) : 0);
    }

    private boolean endsInTagSection(StructSchema struct) {
        if (written.isOver()) {
            return begin(new Step(Place.TAGGED_FIELDS, null, false));
        }
        int count = written.nextPrefix(/* ifOpen= */ Integer.MAX_VALUE);
        for (int i = 0; i < count; i++) {
            if (written.isOver()) {
                return begin(new Step(Place.TAGGED_FIELDS, null, false));
            }
            int tag = written.nextUnsignedVarint();
            int size = written.nextPrefix(/* ifOpen= */ 0);
            FieldSchema known = known(struct, tag);
            if (known == null) {
                skipData(size, false);
            } else if (endsIn(known, true)) {
                return true;
            }
        }
        return false;
    }

    private @Nullable FieldSchema known(StructSchema struct, int tag) {
        return struct.fields().stream()
                .filter(field -> field.isTagged(version) && field.tag() == tag)
                .findFirst()
                .orElse(null);
    }
}
