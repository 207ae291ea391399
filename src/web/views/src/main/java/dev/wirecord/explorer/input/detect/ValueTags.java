package dev.wirecord.explorer.input.detect;

import dev.wirecord.explain.MessageNode;
import dev.wirecord.explain.MessageTree;
import dev.wirecord.explain.NodeKind;
import dev.wirecord.io.ByteReader;
import dev.wirecord.logical.LogicalType;
import dev.wirecord.logical.LogicalType.Kind;
import dev.wirecord.logical.NamedValues;
import dev.wirecord.logical.TypeIds;
import dev.wirecord.schema.MessageType;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/** Describes the top-level tags of a record key or value whose schema is unknown or was inferred. */
public final class ValueTags {

    private ValueTags() {}

    /** Returns the lines that list the fields of a value by name, or none. A newline may follow it, as kcat appends one. */
    public static List<String> list(byte[] value) {
        Optional<SortedMap<Integer, Integer>> fields = fields(value, value.length);
        if (fields.isEmpty() && value.length > 0 && value[value.length - 1] == '\n') {
            fields = fields(value, value.length - 1);
        }
        List<String> lines = new ArrayList<>();
        if (fields.isPresent()) {
            lines.add("The bytes have the layout of an event by name, with these fields:");
            fields.get()
                    .forEach((tag, size) ->
                            lines.add("  tag " + tag + ", size " + size + (tag == TypeIds.TAG ? " (type id)" : "")));
        }
        return lines;
    }

    private static Optional<SortedMap<Integer, Integer>> fields(byte[] value, int end) {
        return end > Short.BYTES
                ? NamedValues.fields(ByteReader.of(ByteBuffer.wrap(value, Short.BYTES, end - Short.BYTES)))
                : Optional.empty();
    }

    /** Returns a warning if an inferred data message lacks top-level tags, unless the type id confirms that message. */
    public static Optional<String> warning(@Nullable MessageTree tree) {
        if (tree == null
                || !tree.isSound()
                || tree.schema() == null
                || tree.schema().type() != MessageType.DATA
                || hasTypeId(tree)) {
            return Optional.empty();
        }
        MessageNode body = tree.body().orElseThrow();
        List<MessageNode> tags = new ArrayList<>();
        addTags(body, tags);
        // The cases of a sealed event are the tags of its only field.
        MessageNode first = body.children().isEmpty() ? body : body.children().get(0);
        if (tree.schema().fields().size() == 1
                && first.schema() != null
                && LogicalType.is(first.schema(), Kind.UNION)) {
            addTags(first, tags);
        }
        long known =
                tags.stream().filter(tag -> tag.kind() == NodeKind.TAGGED_FIELD).count();
        return known == tags.size()
                ? Optional.empty()
                : Optional.of(
                        "The schema " + tree.schema().name() + " was inferred, and has " + known + " of the value's "
                                + tags.size() + " top-level tags. It may be older than the value, or unrelated.");
    }

    /** Returns whether a sound value has the type id of its schema. */
    static boolean hasTypeId(MessageTree tree) {
        return tree.body()
                .flatMap(body -> body.child(NodeKind.TAG_SECTION))
                .flatMap(section -> section.child(NodeKind.PART))
                .isPresent();
    }

    private static void addTags(MessageNode struct, List<MessageNode> tags) {
        struct.child(NodeKind.TAG_SECTION).ifPresent(section -> tags.addAll(section.children()));
    }
}
