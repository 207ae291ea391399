package dev.wirecord.type;

import java.nio.ByteBuffer;
import java.util.AbstractCollection;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;

/**
 * Holds tagged fields in a form that Kryo can write. Kryo cannot write their buffers, and without a registered serializer
 * only a collection chooses what Kryo sees of it. So this is a collection of one byte array, which has an int32 tag, an int32
 * size and the data of each field.
 */
final class TaggedFieldArray extends AbstractCollection<byte[]> {

    private static final TaggedField[] NONE = {};

    private TaggedField[] fields;

    @SuppressWarnings("unused") // Kryo calls it, and then add.
    private TaggedFieldArray() {
        this.fields = NONE;
    }

    TaggedFieldArray(Collection<TaggedField> fields) {
        this.fields = fields.toArray(NONE);
        Objects.requireNonNull(this.fields[0], "field must not be null");
    }

    int count() {
        return fields.length;
    }

    List<TaggedField> toList() {
        return ObjectList.wrap(fields);
    }

    @Override
    public int size() {
        return 1;
    }

    @Override
    public Iterator<byte[]> iterator() {
        int size = 0;
        for (TaggedField field : fields) {
            size = Math.addExact(size, 2 * Integer.BYTES + field.data().remaining());
        }
        ByteBuffer out = ByteBuffer.allocate(size);
        for (TaggedField field : fields) {
            out.putInt(field.tag()).putInt(field.data().remaining()).put(field.data());
        }
        return List.of(out.array()).iterator();
    }

    @Override
    public boolean add(byte[] encoded) {
        List<TaggedField> read = new ArrayList<>();
        ByteBuffer in = ByteBuffer.wrap(encoded);
        while (in.hasRemaining()) {
            int tag = in.getInt();
            int size = in.getInt();
            read.add(new TaggedField(tag, ByteBuffer.wrap(encoded, in.position(), size)));
            in.position(in.position() + size);
        }
        fields = read.toArray(NONE);
        return true;
    }
}
