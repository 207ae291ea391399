package dev.wirecord.explorer.input;

import dev.wirecord.explorer.input.text.ByteList;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * The bytes that somebody gave, and how.
 *
 * @param form what they were read from, such as "a dump of xxd"; empty for the bytes themselves
 * @param pieces the bytes in their order, in as many pieces as the form shows
 * @param notes what there is to say of the form, a sentence each
 * @param isExcerpt whether they were extracted from several lines of a log or other text, of which some may have been skipped
 */
public record GivenBytes(String form, List<Piece> pieces, List<String> notes, boolean isExcerpt) {

    /** Creates bytes that are no excerpt. */
    public GivenBytes(String form, List<Piece> pieces, List<String> notes) {
        this(form, pieces, notes, false);
    }

    /** Copies the lists. */
    public GivenBytes {
        Objects.requireNonNull(form, "form");
        pieces = List.copyOf(pieces);
        notes = List.copyOf(notes);
    }

    /** Bytes as they are. */
    public static GivenBytes raw(byte[] bytes) {
        return of("", bytes);
    }

    /** Bytes that are written in a form. */
    public static GivenBytes of(String form, byte[] bytes) {
        return new GivenBytes(form, List.of(Piece.of(bytes)), List.of());
    }

    /** What was given in several files, one behind the other. */
    public static GivenBytes together(List<GivenBytes> files) {
        List<Piece> pieces = new ArrayList<>();
        List<String> notes = new ArrayList<>();
        for (GivenBytes file : files) {
            pieces.addAll(file.pieces());
            notes.addAll(file.notes());
        }
        return new GivenBytes(files.get(0).form(), pieces, notes);
    }

    /** The same with one more sentence to say. */
    public GivenBytes noted(String sentence) {
        List<String> more = new ArrayList<>(notes);
        more.add(sentence);
        return new GivenBytes(form, pieces, more, isExcerpt);
    }

    /** Returns these bytes as the result of a search in a log. */
    public GivenBytes extractedFrom(String log) {
        return new GivenBytes(form, pieces, notes, log.strip().indexOf('\n') >= 0);
    }

    /** All bytes in one array. */
    public byte[] bytes() {
        if (pieces.size() == 1) {
            return pieces.get(0).bytes();
        }
        ByteList all = new ByteList();
        for (Piece piece : pieces) {
            all.add(piece.bytes(), 0, piece.bytes().length);
        }
        return all.toArray();
    }
}
