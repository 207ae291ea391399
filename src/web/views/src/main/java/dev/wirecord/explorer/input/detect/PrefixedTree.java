package dev.wirecord.explorer.input.detect;

import dev.wirecord.explain.Explainer;
import dev.wirecord.explain.Failure;
import dev.wirecord.explain.MessageNode;
import dev.wirecord.explain.MessageTree;
import dev.wirecord.explain.NodeKind;
import dev.wirecord.io.BigEndian;
import dev.wirecord.schema.MessageSchema;
import dev.wirecord.schema.Versions;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Builds the tree of a record key or value as the serde writes it: an int16 version prefix, then the body. */
public final class PrefixedTree {

    private static final int PREFIX = Short.BYTES;

    private PrefixedTree() {}

    /** Returns whether the bytes start with one of the versions. */
    static boolean hasPrefix(Versions versions, byte[] bytes) {
        return bytes.length >= PREFIX && versions.contains(BigEndian.getShort(bytes, 0));
    }

    /** Explains bytes that start with a version of the message. Offsets count from the prefix. */
    public static MessageTree of(Explainer explainer, MessageSchema schema, byte[] bytes) {
        short version = BigEndian.getShort(bytes, 0);
        MessageTree body = explainer.body(schema, version, ByteBuffer.wrap(bytes, PREFIX, bytes.length - PREFIX));
        List<MessageNode> parts = new ArrayList<>();
        // As a FRAME, it has its own colour in the byte grid.
        parts.add(new MessageNode(
                NodeKind.FRAME,
                "version",
                "int16",
                "",
                0,
                PREFIX,
                version,
                String.valueOf(version),
                "version prefix of a record key or value",
                null,
                null,
                List.of()));
        body.root().children().forEach(child -> parts.add(shifted(child)));
        MessageNode root = copy(body.root(), 0, bytes.length, parts);
        return new MessageTree(root, ByteBuffer.wrap(bytes), schema, version, shifted(body.failure()));
    }

    private static MessageNode shifted(MessageNode node) {
        List<MessageNode> children =
                node.children().stream().map(child -> shifted(child)).toList();
        return copy(node, node.offset() + PREFIX, node.size(), children);
    }

    private static MessageNode copy(MessageNode node, int offset, int size, List<MessageNode> children) {
        return new MessageNode(
                node.kind(),
                node.name(),
                node.type(),
                node.path(),
                offset,
                size,
                node.value(),
                node.text(),
                node.note(),
                node.schema(),
                shifted(node.failure()),
                children,
                node.decompressed());
    }

    private static @Nullable Failure shifted(@Nullable Failure failure) {
        return failure == null
                ? null
                : new Failure(
                        failure.path(),
                        failure.offset() + PREFIX,
                        failure.kind(),
                        failure.reason(),
                        failure.remaining(),
                        failure.isOverLimit());
    }
}
