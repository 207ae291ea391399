package dev.wirecord.explorer.command.terminal;

import dev.wirecord.explain.ByteGrid;
import dev.wirecord.explain.ByteSection;
import dev.wirecord.explain.MessageTree;
import dev.wirecord.explain.TextRenderer;
import dev.wirecord.explain.TreeLine;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import picocli.CommandLine.Help.Ansi;
import picocli.CommandLine.Help.Ansi.IStyle;
import picocli.CommandLine.Help.Ansi.Style;

/** An explanation as text: its bytes in rows, and its tree, each byte and line in the colour of the part it is in. */
public final class TreePrinter {

    private final Ansi ansi;
    private final MessageTree tree;
    private final List<TreeLine> lines;
    private final ByteGrid grid;

    /**
     * Prints a tree.
     *
     * @param grid its bytes, or those of them that are shown
     * @param mostRecords how many records of a batch are shown
     */
    public TreePrinter(Ansi ansi, MessageTree tree, ByteGrid grid, int mostRecords) {
        this.ansi = ansi;
        this.tree = tree;
        this.lines = TextRenderer.lines(tree, mostRecords);
        this.grid = grid;
    }

    /** Title, bytes and tree, a blank line between them. */
    public String print() {
        return Paint.text(ansi, tree.title(), Style.bold) + "\n" + legend() + "\n" + bytes() + "\n" + tree();
    }

    /** What the colours mean; nothing without colours. */
    private String legend() {
        if (!ansi.enabled()) {
            return "";
        }
        Set<ByteSection> sections = EnumSet.noneOf(ByteSection.class);
        grid.rows().forEach(row -> row.cells().forEach(cell -> sections.add(cell.section())));
        lines.stream().filter(this::hasBytes).forEach(line -> sections.add(section(line)));
        return sections.stream()
                        .map(section -> Paint.text(ansi, section.label(), Paint.of(section)))
                        .collect(Collectors.joining("  "))
                + "\n";
    }

    private String bytes() {
        return ansi.enabled()
                ? grid.toText((cell, digits) -> Paint.text(ansi, digits, Paint.of(cell.section())))
                : grid.toText();
    }

    private String tree() {
        TreeLayout layout = new TreeLayout(lines, Terminal.width());
        StringBuilder text = new StringBuilder();
        for (int i = 0; i < lines.size(); i++) {
            IStyle[] styles = ansi.enabled() ? styles(lines.get(i)) : new IStyle[0];
            layout.lines(i)
                    .forEach(line -> text.append(Paint.text(ansi, line, styles)).append('\n'));
        }
        return text.toString();
    }

    private IStyle[] styles(TreeLine line) {
        if (line.node().failure() != null) {
            return new IStyle[] {Style.bold, Style.fg_red};
        }
        if (line.decompressed()) {
            return Paint.of(ByteSection.RECORD);
        }
        return hasBytes(line) ? Paint.of(section(line)) : new IStyle[0];
    }

    /** Whether a line is of a part of the message that has bytes in it. */
    private boolean hasBytes(TreeLine line) {
        return !line.decompressed() && line.node() != tree.root() && line.node().size() > 0;
    }

    private ByteSection section(TreeLine line) {
        return ByteGrid.cell(tree, line.node().offset()).section();
    }
}
