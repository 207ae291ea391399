package dev.wirecord.explain;

import dev.wirecord.error.MalformedMessageException;
import dev.wirecord.io.ByteReader;
import dev.wirecord.logical.TypeHeaders;
import dev.wirecord.record.Record;
import dev.wirecord.record.RecordHeader;
import dev.wirecord.schema.MessageSchema;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The records of a topic whose type headers select the schemas of their values.
 *
 * @param declared the contents of a record without the header; its schema for values takes precedence
 * @param schemas returns the schema for a header's name
 */
record TypedRecords(RecordContents declared, Function<String, Optional<MessageSchema>> schemas)
        implements RecordContents {

    private static final String MISMATCH = "typeMismatch";

    @Override
    public NestedMessage key(ByteReader key) {
        return declared.key(key);
    }

    @Override
    public NestedMessage value(ByteReader key, ByteReader value) {
        return declared.value(key, value);
    }

    @Override
    public @Nullable MessageSchema keySchema() {
        return declared.keySchema();
    }

    @Override
    public @Nullable MessageSchema valueSchema() {
        return declared.valueSchema();
    }

    @Override
    public RecordContents of(Record record) {
        ByteBuffer last = null;
        for (RecordHeader header : record.headers()) {
            last = header.key().equals(TypeHeaders.KEY) ? header.value() : last;
        }
        return withHeader(last, record.value());
    }

    @Override
    public RecordContents of(ByteReader fromKey) {
        // The walk cannot wait for the headers, because they follow the value.
        ByteReader in = fromKey.copy();
        ByteBuffer last = null;
        ByteBuffer stored;
        try {
            readBytes(in);
            stored = readBytes(in);
            for (int count = in.readVarint(); count > 0; count--) {
                ByteBuffer key = readBytes(in);
                ByteBuffer value = readBytes(in);
                last = key != null && TypeHeaders.KEY.equals(new String(copy(key), StandardCharsets.UTF_8))
                        ? value
                        : last;
            }
        } catch (MalformedMessageException e) {
            // The walk reports it when it gets there.
            return declared;
        }
        return withHeader(last, stored);
    }

    private RecordContents withHeader(@Nullable ByteBuffer header, @Nullable ByteBuffer value) {
        if (header == null) {
            return declared;
        }
        String name = new String(copy(header), StandardCharsets.UTF_8);
        OptionalInt id = TypeHeaders.idOf(value == null ? null : copy(value));
        MessageSchema schema = valueSchema();
        if (schema == null && TypeHeaders.isCopied(name, id)) {
            return declared;
        }
        return schema == null
                ? new CustomRecords(keySchema(), schemas.apply(name).orElse(null), declared, "")
                : new CustomRecords(
                        keySchema(),
                        schema,
                        declared,
                        TypeHeaders.mismatch(schema, name, id).orElse(""));
    }

    /** Adds a contradiction between a value's header and its declared schema as an empty part, unless it is empty. */
    static void addMismatch(TreeBuilder tree, String mismatch, int offset) {
        if (!mismatch.isEmpty()) {
            tree.section(NodeKind.PART, MISMATCH, "", mismatch, offset);
            tree.end(offset);
        }
    }

    static boolean isMismatch(MessageNode node) {
        return node.kind() == NodeKind.PART && node.name().equals(MISMATCH);
    }

    private static @Nullable ByteBuffer readBytes(ByteReader in) {
        return in.readByteBuffer(Math.max(in.readVarint(), -1));
    }

    private static byte[] copy(ByteBuffer bytes) {
        byte[] copy = new byte[bytes.remaining()];
        bytes.get(bytes.position(), copy);
        return copy;
    }
}
