package dev.wirecord.type;

import dev.wirecord.error.InvalidValueException;
import dev.wirecord.io.Output;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.List;

/** One tagged field or more. */
final class SomeTaggedFields extends TaggedFields {

    private static final long serialVersionUID = 1L;

    @SuppressWarnings("serial") // Java serialization writes a proxy, and Kryo skips transient fields.
    private final TaggedFieldArray fields;

    // The version in which the fields were read; 0 if the program created them.
    private final int readVersion;

    @SuppressWarnings("unused") // Kryo calls it, and then sets the fields.
    private SomeTaggedFields() {
        this(null, 0);
    }

    private SomeTaggedFields(TaggedFieldArray fields, int readVersion) {
        this.fields = fields;
        this.readVersion = readVersion;
    }

    /** Fields in ascending order of their tags. Declared as what everybody knows, so that few programs load this class. */
    static TaggedFields copyOf(Collection<TaggedField> fields, int readVersion) {
        return new SomeTaggedFields(new TaggedFieldArray(fields), readVersion);
    }

    @Override
    List<TaggedField> fields() {
        return fields.toList();
    }

    @Override
    int readVersion() {
        return readVersion;
    }

    @Override
    public int size() {
        return fields.count();
    }

    @Override
    Object writeReplace() {
        return new SerializedTaggedFields(fields(), readVersion);
    }

    @Override
    public boolean existIn(int version) {
        return version >= readVersion;
    }

    @Override
    public int put(Output out, int at) {
        return put(out, out.putUnsignedVarint(at, size()), 0);
    }

    @Override
    public int set(Output out, int at) {
        return put(out, at);
    }

    @Override
    public int put(Output out, int start, int knownTags) {
        return put(out, start, 0, knownTags, -1);
    }

    @Override
    public int put(Output out, int start, int known, int first, int last) {
        int at = start;
        for (TaggedField field : this) {
            if (Integer.compareUnsigned(field.tag(), known) < 0 || Integer.compareUnsigned(field.tag(), last) > 0) {
                continue;
            }
            if (Integer.compareUnsigned(field.tag(), first) < 0) {
                throw InvalidValueException.of(
                        "the unknown tagged fields hold tag " + field.tag() + ", which the struct has a field for");
            }
            at = out.putUnsignedVarint(at, field.tag());
            ByteBuffer data = field.data();
            at = out.putUnsignedVarint(at, data.remaining());
            at = out.putPayload(at, data);
        }
        return at;
    }
}
