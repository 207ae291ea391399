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
 * Streams a Fetch response and hides the addresses of new leaders. They come last, after the frame size has been sent,
 * so they cannot be rewritten. Their tag is replaced with an unknown one, and clients refresh their metadata instead.
 */
final class StreamedFetch {

    private static final String ADDRESSES = "NodeEndpoints";

    /** Has the same encoded length as the addresses' tag, and is far above all tags in use. */
    private static final int UNKNOWN_TAG = 127;

    private final int version;
    private final StreamedFrame frame;

    private StreamedFetch(int version, StreamedFrame frame) {
        this.version = version;
        this.frame = frame;
    }

    /**
     * Streams the part of the frame that can contain addresses, and leaves the rest unread. In versions without
     * addresses it reads nothing.
     */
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

    /** Returns whether a value follows. Only a nullable struct has a separate null marker. */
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

    /** Streams a varint whose first byte has been read. */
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
