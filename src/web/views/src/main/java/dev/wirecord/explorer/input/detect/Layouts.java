package dev.wirecord.explorer.input.detect;

import dev.wirecord.schema.FieldSchema;
import dev.wirecord.schema.MessageSchema;
import dev.wirecord.schema.StructSchema;

/** Determines which versions of a message have the same wire layout. */
final class Layouts {

    private final MessageSchema message;
    private final int one;
    private final int other;
    private final boolean withNulls;

    private Layouts(MessageSchema message, int one, int other, boolean withNulls) {
        this.message = message;
        this.one = one;
        this.other = other;
        this.withNulls = withNulls;
    }

    /** Whether any message is encoded alike in two versions. */
    static boolean areEqual(MessageSchema message, int one, int other) {
        return new Layouts(message, one, other, true).isAlike(message.body());
    }

    /** Whether messages that are sound in both versions say the same: they may allow null in other places. */
    static boolean areAlike(MessageSchema message, int one, int other) {
        return new Layouts(message, one, other, false).isAlike(message.body());
    }

    private boolean isAlike(StructSchema struct) {
        for (FieldSchema field : struct.fields()) {
            // A struct that can be null has a marker before it.
            boolean isNullAlike = (!withNulls && !(field.type() instanceof StructSchema))
                    || field.isNullable(one) == field.isNullable(other);
            boolean isAlike = isNullAlike
                    && field.isPositional(one) == field.isPositional(other)
                    && field.isTagged(one) == field.isTagged(other)
                    && field.isCompact(one, message.flexible()) == field.isCompact(other, message.flexible());
            StructSchema inside = field.struct();
            if (!isAlike || (field.isPresent(one) && inside != null && !isAlike(inside))) {
                return false;
            }
        }
        return struct.flexible(message.flexible()).contains(one)
                == struct.flexible(message.flexible()).contains(other);
    }
}
