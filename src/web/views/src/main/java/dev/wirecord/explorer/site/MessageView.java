package dev.wirecord.explorer.site;

import dev.wirecord.explorer.site.paging.Scope;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A message as its section of a page shows it.
 *
 * @param id what the ids in the section begin with
 * @param heading the heading of the section
 * @param title the message in a line
 * @param version the version of the message
 * @param size how many bytes it has
 * @param rows its bytes, sixteen a row
 * @param tree the lines of its tree
 * @param schemaOf the id of the message that the lines of the schema are with, its own or another of the same page
 * @param schema the lines of its schema; none when nobody knows it, or when they are with another message
 * @param parts why its parts are there; parts with the same reasons are one
 * @param faults what is wrong with the bytes, in their order
 * @param isAbridged whether any bytes, list elements or parts of values are omitted
 * @param hint tells the user where omitted parts are; may be empty
 */
public record MessageView(
        String id,
        String heading,
        String title,
        int version,
        int size,
        List<GridRow> rows,
        List<TreeRow> tree,
        String schemaOf,
        List<SchemaRow> schema,
        List<Part> parts,
        List<Fault> faults,
        boolean isAbridged,
        String hint) {

    private static final int LONG = 1000;

    /** Whether there are more rows than a browser can lay out at once in a moment. */
    public boolean isLong() {
        return Math.max(rows.size(), tree.size()) > LONG;
    }

    /** Returns the text for omitted bytes in the grid. */
    public String omitted(int bytes) {
        return (bytes + " more bytes " + hint).strip();
    }

    /** Returns the anchors for one rendering of this view. */
    public Anchors anchors() {
        return new Anchors(this);
    }

    /** Gives each field one HTML id for links: on its first row in the tree, or else on its line in the schema. */
    public static final class Anchors {

        private final MessageView view;
        private final Set<String> taken = new HashSet<>();

        private Anchors(MessageView view) {
            this.view = view;
        }

        /** Returns the id on the first call for a field, and otherwise null. Only a view with a schema has anchors. */
        public @Nullable String take(String field) {
            return !field.isEmpty() && !view.schema().isEmpty() && taken.add(field) ? view.id() + "-" + field : null;
        }
    }

    /**
     * A row of bytes.
     *
     * @param offset the offset of its first byte
     * @param cells its bytes
     */
    public record GridRow(int offset, List<Cell> cells) {

        /** The offset as the grid shows it. */
        public String label() {
            return Sizes.offset(offset);
        }

        /** The offset of the second half of the row, which is a row of its own where the page is narrow. */
        public String halfLabel() {
            return Sizes.offset(offset + 8);
        }

        /** The bytes as ASCII, with a dot for each that is no sign of it. */
        public String text() {
            StringBuilder text = new StringBuilder();
            for (Cell cell : cells) {
                text.append(cell.value() >= ' ' && cell.value() <= '~' ? (char) cell.value() : '.');
            }
            return text.toString();
        }
    }

    /**
     * A byte.
     *
     * @param value the byte, 0 to 255
     * @param section the class of the section that it is in
     * @param first whether it is the first byte of a part
     * @param wrong whether the bytes are wrong here
     * @param id its id, which errors link to; null when none does
     */
    public record Cell(int value, String section, boolean first, boolean wrong, String id) {

        /** Its two digits. */
        public String hex() {
            return Sizes.HEX.toHexDigits((byte) value);
        }

        /** Its classes. */
        public String styles() {
            return section + (first ? " first" : "") + (wrong ? " wrong" : "");
        }
    }

    /**
     * A line of the tree.
     *
     * @param part which of the message's parts says why it is there
     * @param level how deep it is in the tree, from 1
     * @param section the class of the section that it is in, and {@code wire} if the row is only encoding
     * @param field the key of its field; empty when it has none
     * @param offset where its bytes begin
     * @param end where they end
     * @param branch what hangs it into the tree
     * @param name its name
     * @param type its type
     * @param value its value
     * @param wholeValue the value for the panel if the row abbreviates it; otherwise null
     * @param hex its bytes if they are decompressed data, which the grid lacks; otherwise null
     * @param place its offset and size in words
     * @param note what it is for
     * @param pages the pages of the list elements that the row replaces, which it links instead of its note; otherwise null
     * @param failed whether the bytes are wrong here
     */
    public record TreeRow(
            int part,
            int level,
            String section,
            String field,
            int offset,
            int end,
            String branch,
            String name,
            String type,
            String value,
            @Nullable String wholeValue,
            @Nullable String hex,
            String place,
            String note,
            Scope.@Nullable PageRange pages,
            boolean failed) {}

    /**
     * A line of the schema.
     *
     * @param text the line
     * @param depth how many spaces it begins with
     * @param field the key of its field; empty when it has none
     * @param comment whether it is a comment
     * @param absent whether the version lacks the field
     * @param first whether it is the field's first line
     */
    public record SchemaRow(String text, int depth, String field, boolean comment, boolean absent, boolean first) {}

    /**
     * Why a part is there.
     *
     * @param name its name
     * @param type its type; empty when it has none
     * @param path the field in the message, without the indexes of elements; empty outside of fields
     * @param note what its schema says it is for, in full
     * @param reasons why it is there, a sentence each
     */
    public record Part(String name, String type, String path, String note, List<String> reasons) {}

    /**
     * What is wrong with the bytes.
     *
     * @param text the field, the byte and the reason
     * @param cell the id of the byte; null when the message has none
     */
    public record Fault(String text, String cell) {}
}
