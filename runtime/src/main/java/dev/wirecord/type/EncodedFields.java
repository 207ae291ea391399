package dev.wirecord.type;

import dev.wirecord.io.Input;
import dev.wirecord.io.Output;
import dev.wirecord.io.ReadLimits;
import dev.wirecord.io.ReadProfile;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Tagged fields in one array, as they are written: each with its tag and size, in ascending order. Most programs only
 * write them back, so no object is created for a field until one is asked for. Thread-safe.
 */
final class EncodedFields {

    private final byte[] bytes;
    private final int count;

    /** The tag and the start of each field, then a pair with the end of the last. A race only creates it twice. */
    private volatile int @Nullable [] index;

    EncodedFields(byte[] bytes, int count) {
        this.bytes = bytes;
        this.count = count;
    }

    int count() {
        return count;
    }

    int tag(int field) {
        return index()[2 * field];
    }

    /** Writes the fields from {@code from} to before {@code to} with one copy, and returns the index after them. */
    int put(Output out, int at, int from, int to) {
        int[] known = index();
        int start = known[2 * from + 1];
        return out.putPayload(at, bytes, start, known[2 * to + 1] - start);
    }

    TaggedField[] toFields() {
        Input in = input();
        TaggedField[] fields = new TaggedField[count];
        for (int i = 0; i < count; i++) {
            int tag = in.readUnsignedVarint();
            ByteBuffer data = in.readUntilIndex(in.readTaggedFieldEndIndex());
            fields[i] = new TaggedField(tag, data);
        }
        return fields;
    }

    private int[] index() {
        int[] known = index;
        if (known == null) {
            known = new int[2 * count + 2];
            Input in = input();
            for (int i = 0; i < count; i++) {
                known[2 * i] = in.readTag(-1);
                in.skipToIndex(in.readTaggedFieldEndIndex());
                known[2 * i + 3] = in.offset();
            }
            index = known;
        }
        return known;
    }

    private Input input() {
        return Input.of(bytes, ReadProfile.STRICT, ReadLimits.DEFAULT);
    }
}
