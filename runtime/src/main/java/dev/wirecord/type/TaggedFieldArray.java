package dev.wirecord.type;

import dev.wirecord.io.Output;
import java.nio.ByteBuffer;
import java.util.AbstractCollection;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Holds tagged fields in a form that Kryo can write. Kryo cannot write their buffers, and without a registered serializer
 * only a collection chooses what Kryo sees of it. So this is a collection of one byte array, which has an int32 tag, an int32
 * size and the data of each field.
 */
final class TaggedFieldArray extends AbstractCollection<byte[]> {

    private static final TaggedField[] NONE = {};

    // Empty until it is needed, if the fields are encoded.
    private volatile TaggedField[] fields;

    private @Nullable EncodedFields encoded;

    @SuppressWarnings("unused") // Kryo calls it, and then add.
    private TaggedFieldArray() {
        this.fields = NONE;
    }

    TaggedFieldArray(Collection<TaggedField> fields) {
        this.fields = fields.toArray(NONE);
        Objects.requireNonNull(this.fields[0], "field must not be null");
    }

    TaggedFieldArray(EncodedFields encoded) {
        this.fields = NONE;
        this.encoded = encoded;
    }

    int count() {
        return encoded != null ? encoded.count() : fields.length;
    }

    int tag(int index) {
        return encoded != null ? encoded.tag(index) : fields[index].tag();
    }

    /** Writes the fields from {@code from} to before {@code to}, and returns the index after them. */
    int put(Output out, int start, int from, int to) {
        if (encoded != null) {
            return encoded.put(out, start, from, to);
        }
        int at = start;
        for (int i = from; i < to; i++) {
            ByteBuffer data = fields[i].data();
            at = out.putUnsignedVarint(at, fields[i].tag());
            at = out.putUnsignedVarint(at, data.remaining());
            at = out.putPayload(at, data);
        }
        return at;
    }

    List<TaggedField> toList() {
        if (encoded != null && fields.length == 0) {
            fields = encoded.toFields();
        }
        return ObjectList.wrap(fields);
    }

    @Override
    public int size() {
        return 1;
    }

    @Override
    public Iterator<byte[]> iterator() {
        int size = 0;
        for (TaggedField field : toList()) {
            size = Math.addExact(size, 2 * Integer.BYTES + field.data().remaining());
        }
        ByteBuffer out = ByteBuffer.allocate(size);
        for (TaggedField field : toList()) {
            out.putInt(field.tag()).putInt(field.data().remaining()).put(field.data());
        }
        return List.of(out.array()).iterator();
    }

    @Override
    public boolean add(byte[] bytes) {
        List<TaggedField> read = new ArrayList<>();
        ByteBuffer in = ByteBuffer.wrap(bytes);
        while (in.hasRemaining()) {
            int tag = in.getInt();
            int size = in.getInt();
            read.add(new TaggedField(tag, ByteBuffer.wrap(bytes, in.position(), size)));
            in.position(in.position() + size);
        }
        fields = read.toArray(NONE);
        return true;
    }
}
