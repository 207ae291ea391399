package dev.wirecord.explorer.input.detect;

import dev.wirecord.codec.CodecEntry;
import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.explain.Explainer;
import dev.wirecord.explain.MessageNode;
import dev.wirecord.explain.MessageTree;
import dev.wirecord.explain.NodeKind;
import dev.wirecord.explorer.facts.CustomNames;
import dev.wirecord.explorer.facts.EntrySchemas;
import dev.wirecord.explorer.input.Recognition;
import dev.wirecord.io.BigEndian;
import dev.wirecord.schema.MessageSchema;
import dev.wirecord.schema.MessageType;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Infers the custom message of a record key or value, by finding the schemas that decode it after its version prefix. */
public final class ValueFinder {

    /** The advice that names the command's options after a guess. */
    public static final String SELECT_HINT = "Select the message with --prefixed --api NAME.";

    /** The advice for a value whose message is unknown. */
    public static final String LOAD_HINT = "Load its message with --class-path or --schemas.";

    private static final int MAX_NAMED = 5;

    private final byte[] bytes;

    /** The valid messages with the highest rank, because an event by name can read any value without a type id. */
    private final List<String> valid = new ArrayList<>();

    /** The first of those, or else of the messages that the bytes fit furthest. */
    private @Nullable Recognition best;

    /** Tries the bytes as each custom data message of the registry. */
    public ValueFinder(CodecRegistry registry, Explainer explainer, byte[] bytes) {
        this.bytes = bytes;
        long furthest = -1;
        for (CodecEntry entry : registry.entries()) {
            if (entry.type() == MessageType.DATA
                    && !CustomNames.isKafkaClass(entry.recordName())
                    && PrefixedTree.hasPrefix(entry.versions(), bytes)) {
                Recognition found = explain(EntrySchemas.of(registry, entry), bytes, explainer);
                long progress = rank(found.tree());
                if (progress > furthest) {
                    best = found;
                    furthest = progress;
                    valid.clear();
                }
                if (found.isSound() && progress == furthest) {
                    valid.add(entry.name());
                }
            }
        }
    }

    /** Returns the message that the bytes are valid for; a guess if there are several. */
    public Optional<Recognition> valid() {
        if (best == null || valid.isEmpty()) {
            return Optional.empty();
        }
        String names = String.join(", ", valid.subList(0, Math.min(valid.size(), MAX_NAMED)))
                + (valid.size() > MAX_NAMED ? " and others" : "");
        return Optional.of(valid.size() == 1 ? best : guess(best, "The bytes are valid for " + names + "."));
    }

    /**
     * Explains bytes that are valid for no message as the one that they fit furthest, unless they look like a request.
     *
     * @param asFrame the explanation of the bytes as a frame
     */
    public Recognition invalid(Recognition asFrame) {
        // The layout is stronger evidence than a request header, which some tags resemble by chance.
        List<String> tags =
                best == null && asFrame.tree() != null && !asFrame.isSound() ? ValueTags.list(bytes) : List.of();
        if (!tags.isEmpty()) {
            List<String> advice = new ArrayList<>(List.of(missingSchema()));
            advice.addAll(tags);
            return new Recognition("an event by name without its schema", null, advice, true);
        }
        if (!mayBeValue(asFrame, bytes)) {
            return asFrame;
        }
        return best != null
                ? guess(best, "The bytes are neither a request nor valid for any custom message.")
                : asFrame.advised(missingSchema());
    }

    private String missingSchema() {
        return "This may be a record key or value with the version prefix " + BigEndian.getShort(bytes, 0)
                + ", but no custom message has that version. " + LOAD_HINT;
    }

    /** Explains a key or value of a known message. A newline may follow it, as kcat appends one. */
    static Recognition explain(MessageSchema schema, byte[] bytes, Explainer explainer) {
        MessageTree tree = PrefixedTree.of(explainer, schema, bytes);
        String name = "a version-prefixed " + schema.name() + " v" + tree.version();
        if (!tree.isSound() && bytes.length > Short.BYTES && bytes[bytes.length - 1] == '\n') {
            MessageTree line = PrefixedTree.of(explainer, schema, Arrays.copyOf(bytes, bytes.length - 1));
            if (line.isSound()) {
                return new Recognition(name, line, List.of(VersionPrefix.NEWLINE_IGNORED));
            }
        }
        return new Recognition(name, tree, List.of());
    }

    /** Ranks a message by how far the bytes are valid, then by a matching type id, and then by its unknown tags. */
    private static long rank(MessageTree tree) {
        if (!tree.isSound()) {
            return progress(tree);
        }
        return (ValueTags.hasTypeId(tree) ? Long.MAX_VALUE : Integer.MAX_VALUE) - unknownTags(tree.root());
    }

    private static int unknownTags(MessageNode node) {
        int count = node.kind() == NodeKind.UNKNOWN_TAGGED_FIELD ? 1 : 0;
        for (MessageNode child : node.children()) {
            count += unknownTags(child);
        }
        return count;
    }

    /** Returns how far the bytes are valid. */
    static int progress(MessageTree tree) {
        return tree.isSound() ? Integer.MAX_VALUE : tree.failure().offset();
    }

    /** Returns whether the bytes have a plausible version prefix, and neither the size prefix nor the header of a request. */
    private static boolean mayBeValue(Recognition asFrame, byte[] bytes) {
        return bytes.length >= 2 * Integer.BYTES
                && bytes[0] == 0
                && bytes[1] >= 0
                && !ResponseType.hasCorrectSize(bytes)
                && asFrame.tree() != null
                && asFrame.tree().schema() == null;
    }

    private static Recognition guess(Recognition found, String reason) {
        List<String> advice = List.of("This is a guess. " + reason, SELECT_HINT);
        return new Recognition(found.name(), found.tree(), advice, true);
    }
}
