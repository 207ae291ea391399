package dev.wirecord.explorer.facts;

import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.explain.FieldValues;
import dev.wirecord.explain.MessageNode;
import dev.wirecord.explain.MessageTree;
import dev.wirecord.explain.NodeKind;
import dev.wirecord.logical.LogicalType;
import dev.wirecord.logical.LogicalType.Kind;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Formats the values of a tree for people: numbers have their names, and the UUIDs of custom messages have dashes, as Java
 * prints them. JSON output must not use it, because scripts rely on base64 there.
 */
public final class DisplayValues {

    private final CodecRegistry registry;

    /** Takes the place of a UUID in the value of an optional or a map entry, whose summary is built from that value. */
    private static final class Dashed {

        private final UUID uuid;

        Dashed(UUID uuid) {
            this.uuid = uuid;
        }

        @Override
        public String toString() {
            return uuid.toString();
        }
    }

    public DisplayValues(CodecRegistry registry) {
        this.registry = registry;
    }

    /** Returns a copy of the tree that is only for rendering. */
    public MessageTree in(MessageTree tree) {
        return withDashes(new NamedNumbers(registry).in(tree));
    }

    /** Returns whether a node is a UUID of a custom message. Topic ids stay in base64, as Kafka's tools print them. */
    public boolean isDashedUuid(String message, MessageNode node) {
        return node.value() instanceof UUID && !isTopicId(node) && CustomNames.isCustom(registry, message);
    }

    private static boolean isTopicId(MessageNode node) {
        // By path, to include the elements of a list and the value of an optional.
        return node.path().contains("topicId") || node.path().contains("TopicId");
    }

    private MessageTree withDashes(MessageTree tree) {
        MessageNode root = withDashes(tree.root(), tree.root().name());
        return new MessageTree(root, tree.bytes(), tree.schema(), tree.version(), tree.failure());
    }

    private MessageNode withDashes(MessageNode node, String around) {
        String message = node.kind() == NodeKind.NESTED_MESSAGE ? node.name() : around;
        Kind kind = node.schema() == null ? null : LogicalType.of(node.schema()).kind();
        return new MessageNode(
                node.kind(),
                node.name(),
                node.type(),
                node.path(),
                node.offset(),
                node.size(),
                (kind == Kind.OPTIONAL || kind == Kind.MAP) && !isTopicId(node) ? dashed(node.value()) : node.value(),
                isDashedUuid(message, node) ? node.value().toString() : node.text(),
                node.note(),
                node.schema(),
                node.failure(),
                node.children().stream()
                        .map(child -> withDashes(child, message))
                        .toList(),
                node.decompressed() == null ? null : withDashes(node.decompressed()));
    }

    private static @Nullable Object dashed(@Nullable Object value) {
        if (value instanceof FieldValues struct) {
            Map<String, Object> fields = new LinkedHashMap<>();
            struct.fields().forEach((name, field) -> fields.put(name, dashed(field)));
            return new FieldValues(fields, struct.unknownTags());
        }
        return value instanceof UUID uuid ? new Dashed(uuid) : value;
    }
}
