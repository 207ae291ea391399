package dev.wirecord.explorer.site;

import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.explain.ByteGrid;
import dev.wirecord.explain.Failure;
import dev.wirecord.explain.MessageNode;
import dev.wirecord.explain.MessageTree;
import dev.wirecord.explain.NodeKind;
import dev.wirecord.explain.SchemaLine;
import dev.wirecord.explain.SchemaPrinter;
import dev.wirecord.explain.TreeLine;
import dev.wirecord.explorer.facts.DisplayValues;
import dev.wirecord.explorer.site.paging.Excerpt;
import dev.wirecord.explorer.site.paging.OwnCuts;
import dev.wirecord.explorer.site.paging.Scope;
import dev.wirecord.explorer.site.paging.WholeValues;
import dev.wirecord.schema.FieldSchema;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Makes the view of a message from its tree. */
public final class MessageViews {

    private static final int BRANCH = "+-- ".length();

    private final String id;
    private final MessageTree tree;
    private final Scope scope;
    private final FieldKeys keys;
    private final Excerpt excerpt;
    private final OwnCuts cuts;
    private final List<TreeLine> lines;
    private final ByteGrid grid;

    private MessageViews(String id, MessageTree tree, Scope scope) {
        this.id = id;
        this.tree = tree;
        this.scope = scope;
        this.keys = tree.schema() == null ? null : FieldKeys.of(tree.schema().body(), tree.version());
        this.excerpt = new Excerpt(tree, scope.window());
        this.cuts = new OwnCuts(tree, scope);
        this.lines = excerpt.lines();
        this.grid = excerpt.grid();
    }

    /**
     * The view of a tree.
     *
     * @param registry knows the messages that others carry as bytes
     * @param id what the ids in its section begin with
     * @param heading the heading of its section
     * @param tree the tree
     */
    public static MessageView of(CodecRegistry registry, String id, String heading, MessageTree tree) {
        return of(registry, id, heading, tree, id);
    }

    /** Returns the view of a tree that was explained for a scope. */
    public static MessageView of(CodecRegistry registry, String id, String heading, MessageTree tree, Scope scope) {
        return of(registry, id, heading, tree, id, scope);
    }

    /**
     * The view of a tree on a page that has another message of the same schema.
     *
     * @param schemaOf the id of the message that has the lines of the schema
     */
    static MessageView of(CodecRegistry registry, String id, String heading, MessageTree tree, String schemaOf) {
        return of(registry, id, heading, tree, schemaOf, Scope.ALL);
    }

    private static MessageView of(
            CodecRegistry registry, String id, String heading, MessageTree tree, String schemaOf, Scope scope) {
        MessageTree named = new DisplayValues(registry).in(tree);
        MessageViews views = new MessageViews(id, named, scope);
        Parts parts = Parts.of(registry, named, views.lines);
        List<MessageView.TreeRow> rows = views.tree(parts);
        return new MessageView(
                id,
                heading,
                views.cuts.title(),
                tree.version(),
                tree.root().size(),
                views.grid(),
                rows,
                schemaOf,
                schemaOf.equals(id) ? views.schema() : List.of(),
                parts.all(),
                views.faults(),
                views.omitsParts() || rows.stream().anyMatch(row -> row.wholeValue() != null),
                scope.hint());
    }

    private boolean omitsParts() {
        return grid.rows().size() * ByteGrid.BYTES_PER_ROW < tree.root().size()
                || lines.stream().anyMatch(line -> Excerpt.isOmission(line.node()))
                || tree.failures().stream().anyMatch(Failure::isOverLimit);
    }

    private List<Failure> errors() {
        return tree.failures().stream().filter(cuts::isError).toList();
    }

    private List<MessageView.GridRow> grid() {
        int[] owners = linesOfBytes();
        Set<Integer> linked = new HashSet<>();
        errors().forEach(failure -> linked.add(cellOf(failure)));
        List<MessageView.GridRow> rows = new ArrayList<>();
        for (ByteGrid.Row row : grid.rows()) {
            List<MessageView.Cell> cells = new ArrayList<>();
            for (ByteGrid.Cell cell : row.cells()) {
                int offset = row.offset() + cells.size();
                cells.add(new MessageView.Cell(
                        cell.value(),
                        LegendEntry.style(cell.section()),
                        offset == 0 || owners[offset] != owners[offset - 1],
                        cuts.isError(lines.get(owners[offset]).node().failure()),
                        linked.contains(offset) ? cellId(offset) : null));
            }
            rows.add(new MessageView.GridRow(row.offset(), cells));
        }
        return rows;
    }

    /** The line of the tree that each byte is of: lines overwrite what is around them, which comes before them. */
    private int[] linesOfBytes() {
        int[] owners = new int[tree.root().size()];
        for (int i = 0; i < lines.size(); i++) {
            TreeLine line = lines.get(i);
            for (int offset = start(line); offset < end(line); offset++) {
                owners[offset] = i;
            }
        }
        return owners;
    }

    /** What is decompressed is of no bytes of the message, so its stretch is empty. */
    private static int start(TreeLine line) {
        return line.decompressed() ? 0 : line.node().offset();
    }

    private static int end(TreeLine line) {
        return line.decompressed() ? 0 : line.node().end();
    }

    private List<MessageView.Fault> faults() {
        List<MessageView.Fault> faults = new ArrayList<>();
        for (Failure failure : errors()) {
            boolean hasBytes = tree.root().size() > 0;
            faults.add(new MessageView.Fault(failure.toString(), hasBytes ? cellId(cellOf(failure)) : null));
        }
        return faults;
    }

    /** The byte that is wrong, or the last one when the bytes end too early. */
    private int cellOf(Failure failure) {
        return Math.min(failure.offset(), tree.root().size() - 1);
    }

    private String cellId(int offset) {
        return id + "-byte-" + offset;
    }

    private List<MessageView.TreeRow> tree(Parts parts) {
        List<MessageView.TreeRow> rows = new ArrayList<>();
        List<MessageNode> ancestors = new ArrayList<>();
        for (TreeLine line : lines) {
            MessageNode node = line.node();
            ancestors.subList(level(line) - 1, ancestors.size()).clear();
            boolean isDimmed = !ancestors.isEmpty() && isWirePart(node, ancestors.get(ancestors.size() - 1));
            ancestors.add(node);
            Excerpt.Slice slice = excerpt.slice(node);
            String value = value(line);
            String whole = slice == null ? value : WholeValues.of(line, value, slice);
            boolean isCut = scope.window() == null && !whole.equals(value);
            rows.add(new MessageView.TreeRow(
                    parts.of(line),
                    level(line),
                    isDimmed ? (section(line) + " wire").strip() : section(line),
                    key(node.schema()),
                    start(line),
                    end(line),
                    line.branch(),
                    node.kind() == NodeKind.ERROR && node.name().equals("error") && !cuts.isError(node.failure())
                            ? "rest"
                            : node.name(),
                    node.type(),
                    VerbatimText.of(isCut ? value : whole),
                    isCut ? VerbatimText.of(whole) : null,
                    line.decompressed() && slice != null && node.children().isEmpty() ? WholeValues.hex(slice) : null,
                    line.place().strip(),
                    note(line),
                    scope.pagesOf(excerpt.omitted(node)),
                    cuts.isError(node.failure())));
        }
        return rows;
    }

    private String note(TreeLine line) {
        MessageNode node = line.node();
        if (Excerpt.isOmission(node)) {
            return scope.hint();
        }
        if (node.failure() != null && !cuts.isError(node.failure())) {
            return cuts.note(node.failure());
        }
        return isText(node) ? "" : line.note();
    }

    /** Returns whether a node is only encoding: framing, tags, or a part of a value that its parent's row shows. */
    private static boolean isWirePart(MessageNode node, MessageNode parent) {
        return node.failure() == null
                && switch (node.kind()) {
                    case FRAME, SIZE, TAG, TAG_SECTION, TAGGED_FIELD -> true;
                    default -> parent.readableValue().isPresent();
                };
    }

    /** The value in words; of keys and values of records, whose note is the text that they are, the text comes first. */
    private static String value(TreeLine line) {
        MessageNode node = line.node();
        return isText(node)
                ? "= " + node.note() + "  " + node.text()
                : line.value().stripTrailing();
    }

    /** Whether the part is bytes that no schema describes, and that can be read. */
    static boolean isText(MessageNode node) {
        return node.kind() == NodeKind.PART
                && node.value() instanceof ByteBuffer
                && node.failure() == null
                && node.note().startsWith("\"");
    }

    /** How deep a line is in the tree, from 1. */
    static int level(TreeLine line) {
        return line.branch().length() / BRANCH + 1;
    }

    /** The section of the first byte; none for the message as a whole and for what has no bytes in it. */
    private String section(TreeLine line) {
        if (level(line) == 1 || start(line) == end(line)) {
            return "";
        }
        return LegendEntry.style(ByteGrid.cell(tree, start(line)).section());
    }

    private String key(FieldSchema field) {
        return keys == null ? "" : keys.key(field);
    }

    private List<MessageView.SchemaRow> schema() {
        List<MessageView.SchemaRow> rows = new ArrayList<>();
        if (tree.schema() == null) {
            return rows;
        }
        FieldSchema before = null;
        for (SchemaLine line : SchemaPrinter.lines(tree.schema())) {
            FieldSchema field = line.field();
            String text = line.text().stripLeading();
            rows.add(new MessageView.SchemaRow(
                    text,
                    line.text().length() - text.length(),
                    key(field),
                    text.startsWith("//"),
                    field != null && !keys.isPresent(field),
                    field != before && text.startsWith("{")));
            before = field;
        }
        return rows;
    }
}
