package dev.wirecord.net.internal.proxy;

import dev.wirecord.net.internal.transport.StreamedFrame;
import dev.wirecord.schema.ArrayType;
import dev.wirecord.schema.FieldSchema;
import dev.wirecord.schema.FieldType;
import dev.wirecord.schema.MessageSchema;
import dev.wirecord.schema.ScalarType;
import dev.wirecord.schema.StructSchema;
import java.io.IOException;
import java.util.List;

/**
 * Passes a Fetch response on while it arrives, without the addresses of new leaders. They come last, when the size of the frame
 * has left already, so others cannot take their place. Their tag becomes one that clients do not know, and these ask for
 * Metadata instead.
 */
final class StreamedFetch {

    private static final String ADDRESSES = "NodeEndpoints";

    /** As long as the tag of the addresses, and far above all that there are. */
    private static final int UNKNOWN_TAG = 127;

    private final int version;
    private final StreamedFrame frame;

    private StreamedFetch(int version, StreamedFrame frame) {
        this.version = version;
        this.frame = frame;
    }

    /** Passes on all that can have addresses. The rest of the frame is left, and all of it in versions without them. */
    static void pass(MessageSchema response, int version, StreamedFrame frame) throws IOException {
        if (response.body().fields().stream().anyMatch(field -> isAddresses(field, version))) {
            StreamedFetch walk = new StreamedFetch(version, frame);
            frame.pass(Integer.BYTES);
            walk.tagSection(List.of());
            walk.struct(response.body());
        }
    }

    private static boolean isAddresses(FieldSchema field, int version) {
        return field.name().equals(ADDRESSES) && field.isTagged(version);
    }

    private void struct(StructSchema struct) throws IOException {
        for (FieldSchema field : struct.fields()) {
            if (field.isPositional(version) && isThere(field)) {
                value(field.type());
            }
        }
        tagSection(struct.fields());
    }

    /** Whether a value follows: only a struct that may be null says so by a byte of its own. */
    private boolean isThere(FieldSchema field) throws IOException {
        if (!(field.type() instanceof StructSchema) || !field.isNullable(version)) {
            return true;
        }
        int marker = frame.read();
        frame.write(marker);
        return (byte) marker >= 0;
    }

    private void value(FieldType type) throws IOException {
        if (type instanceof StructSchema struct) {
            struct(struct);
        } else if (type instanceof ArrayType array) {
            for (int count = varint() - 1; count > 0; count--) {
                value(array.element());
            }
        } else {
            ScalarType scalar = (ScalarType) type;
            frame.pass(scalar.isFixedSize() ? scalar.size() : Math.max(varint() - 1, 0));
        }
    }

    private void tagSection(List<FieldSchema> fields) throws IOException {
        for (int count = varint(); count > 0; count--) {
            int tag = frame.read();
            boolean isHidden = fields.stream().anyMatch(field -> isAddresses(field, version) && field.tag() == tag);
            varint(isHidden ? UNKNOWN_TAG : tag);
            frame.pass(varint());
        }
    }

    private int varint() throws IOException {
        return varint(frame.read());
    }

    /** Passes a varint on whose first byte has been read. */
    private int varint(int first) throws IOException {
        int value = 0;
        int each = first;
        for (int shift = 0; ; shift += 7) {
            frame.write(each);
            value |= (each & 0x7f) << shift;
            if (each < 0x80 || shift > 21) {
                return value;
            }
            each = frame.read();
        }
    }
}
