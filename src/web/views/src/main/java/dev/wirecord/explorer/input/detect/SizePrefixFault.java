package dev.wirecord.explorer.input.detect;

import dev.wirecord.error.MalformedMessageException.Kind;
import dev.wirecord.explain.Failure;
import dev.wirecord.explain.MessageNode;
import dev.wirecord.explain.MessageTree;
import dev.wirecord.explorer.input.Recognition;
import dev.wirecord.io.BigEndian;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * A response with a valid header and body, whose size prefix is wrong or missing.
 *
 * @param length how many bytes of the input it takes
 */
record SizePrefixFault(Recognition response, int length) {

    private static final int PREFIX = Integer.BYTES;

    /** Reads a response from the start of {@code input} up to its last field, whatever its size prefix says. */
    static Optional<SizePrefixFault> wrong(ResponseType type, byte[] input) {
        int declared = BigEndian.getInt(input, 0);
        return validStart(type, ResponseType.splice(input, 0, 0, 0)).map(frame -> {
            int size = frame.length - PREFIX;
            String advice = type.subject() + " has the size prefix " + declared + ", but it must be " + size + ": "
                    + cause(declared, size);
            String reason = "frame size " + declared + " does not match the " + size + " bytes of header and body";
            MessageTree tree = withFailure(type.explain(frame), Arrays.copyOf(input, frame.length), reason);
            return new SizePrefixFault(type.recognition(tree, List.of(advice)), frame.length);
        });
    }

    /** Reads a response that starts with its correlation id. */
    static Optional<SizePrefixFault> missing(ResponseType type, byte[] input) {
        return validStart(type, ResponseType.splice(input, 0, 0, PREFIX)).map(frame -> {
            int size = frame.length - PREFIX;
            String advice =
                    type.subject() + " has no size prefix. It is shown with the prefix, which would be " + size + ".";
            MessageTree tree = withFailure(type.explain(frame), frame, "the size prefix is missing");
            return new SizePrefixFault(type.recognition(tree, List.of(advice)), size);
        });
    }

    /** Returns the valid frame that remains when trailing bytes are removed. */
    private static Optional<byte[]> validStart(ResponseType type, byte[] frame) {
        MessageTree tree = type.explain(frame);
        if (ResponseFaults.hasTrailingBytes(tree)) {
            int end = tree.failure().offset();
            return Optional.of(ResponseType.splice(frame, end, frame.length - end, 0));
        }
        return tree.isSound() ? Optional.of(frame) : Optional.empty();
    }

    private static String cause(int declared, int size) {
        if (Integer.reverseBytes(declared) == size) {
            return "the prefix is little-endian instead of big-endian.";
        }
        if (declared == size + PREFIX) {
            return "the prefix must not count its own four bytes.";
        }
        if (declared == size - PREFIX) {
            return "the prefix is too small, and may not count the correlation id.";
        }
        return declared < size ? "the prefix is too small." : "the prefix is too large.";
    }

    /** Puts the given size prefix and its failure into the tree of the corrected frame. */
    private static MessageTree withFailure(MessageTree valid, byte[] shown, String reason) {
        Failure failure = new Failure("", 0, Kind.OTHER, reason, shown.length);
        MessageNode root = valid.root();
        MessageNode framing = root.children().get(0);
        MessageNode size = framing.children().get(0);
        int declared = BigEndian.getInt(shown, 0);
        MessageNode failed = new MessageNode(
                size.kind(),
                size.name(),
                size.type(),
                size.path(),
                size.offset(),
                size.size(),
                declared,
                String.valueOf(declared),
                size.note(),
                size.schema(),
                failure,
                List.of());
        return new MessageTree(
                withFirstChild(root, withFirstChild(framing, failed)),
                ByteBuffer.wrap(shown),
                valid.schema(),
                valid.version(),
                failure);
    }

    private static MessageNode withFirstChild(MessageNode node, MessageNode child) {
        List<MessageNode> children = new ArrayList<>(node.children());
        children.set(0, child);
        return new MessageNode(
                node.kind(),
                node.name(),
                node.type(),
                node.path(),
                node.offset(),
                node.size(),
                node.value(),
                node.text(),
                node.note(),
                node.schema(),
                node.failure(),
                children);
    }
}
