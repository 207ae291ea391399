package dev.wirecord.plan;

import dev.wirecord.error.MalformedMessageException;
import dev.wirecord.io.ByteWriter;
import dev.wirecord.io.Output;
import dev.wirecord.schema.ArrayType;
import dev.wirecord.schema.FieldSchema;
import dev.wirecord.schema.FieldType;
import dev.wirecord.schema.MessageSchema;
import dev.wirecord.schema.ScalarType;
import dev.wirecord.schema.StructSchema;
import org.jspecify.annotations.Nullable;

/** The encoding of one field in one version. A value is the field itself or, in an array, one element. */
public final class FieldPlan {

    /** The index of a field that is in the tag section. */
    static final int TAGGED = -1;

    final FieldSchema schema;

    /** The index among the positional fields of the struct, or {@link #TAGGED}. */
    final int index;

    final boolean isArray;
    final boolean isCompact;
    final boolean isNullable;

    /** The size of each value, or -1 if it varies. */
    final int valueSize;

    final @Nullable StructPlan struct;

    private final FieldType valueType;
    private final boolean isString;
    private final String path;

    FieldPlan(MessageSchema message, int version, FieldSchema schema, int index, boolean isCompact, String parentPath) {
        FieldType value = schema.type() instanceof ArrayType array ? array.element() : schema.type();
        String name = schema.name();
        this.schema = schema;
        this.valueType = value;
        this.index = index;
        this.isArray = schema.type() instanceof ArrayType;
        this.isCompact = isCompact;
        this.isString = value == ScalarType.STRING;
        this.isNullable = schema.isNullable(version);
        this.path = parentPath + (name.isEmpty() ? "" : Character.toLowerCase(name.charAt(0)) + name.substring(1));
        this.struct =
                value instanceof StructSchema nested ? new StructPlan(message, version, nested, path + ".") : null;
        this.valueSize = value instanceof ScalarType scalar && scalar.isFixedSize() ? scalar.size() : -1;
    }

    public FieldSchema schema() {
        return schema;
    }

    public FieldType valueType() {
        return valueType;
    }

    /** Returns the index among the positional fields of the struct, or -1 for a tagged field. */
    public int index() {
        return index;
    }

    public boolean isArray() {
        return isArray;
    }

    public boolean isCompact() {
        return isCompact;
    }

    public boolean isNullable() {
        return isNullable;
    }

    /** Returns the size of each value, or -1 if it varies. */
    public int valueSize() {
        return valueSize;
    }

    /** Returns the plan of the values, or null if they are not structs. */
    public @Nullable StructPlan struct() {
        return struct;
    }

    /** Returns the path for error messages, such as {@code topics.partitions.records}. */
    public String path() {
        return path;
    }

    /** Skips the whole field. */
    public void skip(FrameCursor in) {
        int count = isArray ? Math.max(readCount(in), 0) : struct == null || readPresence(in) ? 1 : 0;
        if (struct != null) {
            struct.whole.skip(in, count);
        } else if (valueSize >= 0) {
            in.skip(count, valueSize);
        } else {
            for (int i = 0; i < count; i++) {
                int length = Math.max(readLength(in), 0);
                in.skip(length);
                in.notePayload(isString ? 0 : length);
            }
        }
    }

    /** Skips one value, without the null marker of a struct. */
    public void skipValue(FrameCursor in) {
        if (struct != null) {
            struct.skip(in);
        } else {
            in.skip(valueSize >= 0 ? valueSize : Math.max(readLength(in), 0));
        }
    }

    /** Writes the element count of an array, or else the length of a string, bytes or records value. */
    public void writeLength(ByteWriter out, int length) {
        if (isCompact) {
            out.writeCompactLength(length);
        } else if (isString && !isArray) {
            out.writeInt16((short) length);
        } else {
            out.writeLength(length);
        }
    }

    /** Reads a string value. */
    public @Nullable String readString(FrameCursor in) {
        int length = readLength(in);
        return length < 0 ? null : in.readUtf8(length);
    }

    /** Reads the length of a string, bytes or records value, which is -1 for null. */
    public int readLength(FrameCursor in) {
        int length = isCompact ? in.readVarint() - 1 : isString ? in.readInt16() : in.readInt32();
        if (length < (isNullable && !isArray ? -1 : 0) || (isString && length > Short.MAX_VALUE)) {
            throw invalid(in, "length", length);
        }
        return length;
    }

    /** Reads the element count of an array, which is -1 for null. */
    public int readCount(FrameCursor in) {
        int count = isCompact ? in.readVarint() - 1 : in.readInt32();
        if (count < (isNullable ? -1 : 0) || (count > in.remaining() && !allowsEmptyElements(count))) {
            throw invalid(in, "element count", count);
        }
        return count;
    }

    private boolean allowsEmptyElements(int count) {
        return struct != null && count <= Output.MAX_EMPTY_ELEMENTS && struct.isEmpty();
    }

    /** Reads the null marker of a struct, if it has one, and returns whether the struct follows. */
    public boolean readPresence(FrameCursor in) {
        if (!isNullable) {
            return true;
        }
        byte marker = in.readInt8();
        if (marker != 1 && marker != (index == TAGGED ? 0 : -1)) {
            throw invalid(in, "null marker", marker);
        }
        return marker == 1;
    }

    private MalformedMessageException invalid(FrameCursor in, String what, int value) {
        return in.malformed(path + " has the invalid " + what + " " + value);
    }
}
