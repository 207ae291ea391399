package dev.wirecord.explorer.site;

import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.error.UnknownApiException;
import dev.wirecord.explain.MessageNode;
import dev.wirecord.explain.MessageTree;
import dev.wirecord.explain.TreeLine;
import dev.wirecord.explorer.site.MessageView.Part;
import dev.wirecord.frame.RequestHeader;
import dev.wirecord.frame.ResponseHeader;
import dev.wirecord.schema.MessageSchema;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Makes the parts of a message out of the lines of its tree. The reasons for a part follow from the schema that it is in:
 * that of the message, of its header, or of a message in its bytes. The elements of an array have their parts in common.
 */
final class Parts {

    private static final String FIRST_ELEMENT = "[0]";

    private final CodecRegistry registry;
    private final Reasons outermost;
    private final Map<MessageNode, Reasons> inside = new IdentityHashMap<>();
    private final List<MessageNode> around = new ArrayList<>();
    private final Map<Part, Integer> numbers = new LinkedHashMap<>();
    private final Map<TreeLine, Integer> ofLines = new IdentityHashMap<>();

    private Parts(CodecRegistry registry, MessageTree tree) {
        this.registry = registry;
        this.outermost = new Reasons(tree.schema(), tree.version());
    }

    /** The parts of all lines of a tree. */
    static Parts of(CodecRegistry registry, MessageTree tree, List<TreeLine> lines) {
        Parts parts = new Parts(registry, tree);
        lines.forEach(parts::add);
        return parts;
    }

    /** The parts, each once. */
    List<Part> all() {
        return List.copyOf(numbers.keySet());
    }

    /** Which of the parts a line has. */
    int of(TreeLine line) {
        return ofLines.get(line);
    }

    private void add(TreeLine line) {
        MessageNode node = line.node();
        around.subList(MessageViews.level(line) - 1, around.size()).clear();
        MessageNode parent = around.isEmpty() ? null : around.get(around.size() - 1);
        Reasons reasons = parent == null ? outermost : inside.get(parent);
        Part part = part(node, reasons.of(node, parent));
        Integer number = numbers.putIfAbsent(part, numbers.size());
        ofLines.put(line, number == null ? numbers.size() - 1 : number);
        around.add(node);
        inside.put(node, reasonsInside(node, reasons));
    }

    private static Part part(MessageNode node, List<String> reasons) {
        String name = node.name().startsWith("[") ? FIRST_ELEMENT : node.name();
        String note = MessageViews.isText(node) ? "" : node.note();
        return new Part(name, node.type(), withoutIndexes(node.path()), note, reasons);
    }

    /** A path such as {@code topics[3].name} as {@code topics[].name}. */
    private static String withoutIndexes(String path) {
        StringBuilder plain = new StringBuilder();
        boolean isIndex = false;
        for (int i = 0; i < path.length(); i++) {
            char c = path.charAt(i);
            isIndex &= c != ']';
            if (!isIndex) {
                plain.append(c);
            }
            isIndex |= c == '[';
        }
        return plain.toString();
    }

    private Reasons reasonsInside(MessageNode node, Reasons here) {
        return switch (node.kind()) {
            case HEADER -> new Reasons(header(node), version(node));
            case NESTED_MESSAGE -> new Reasons(message(node.name()), version(node));
            default -> here;
        };
    }

    private static MessageSchema header(MessageNode node) {
        MessageSchema request = RequestHeader.CODEC.schema();
        return node.name().equals(request.name()) ? request : ResponseHeader.CODEC.schema();
    }

    /** The schema of a message; null when the registry does not know it. */
    private MessageSchema message(String name) {
        try {
            return registry.codec(name).schema();
        } catch (UnknownApiException e) {
            return null;
        }
    }

    /** The version of a header or a message, whose type ends with it. */
    private static int version(MessageNode node) {
        return Integer.parseInt(node.type().substring(node.type().lastIndexOf('v') + 1));
    }
}
