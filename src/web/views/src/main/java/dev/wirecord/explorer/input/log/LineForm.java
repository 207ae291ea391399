package dev.wirecord.explorer.input.log;

import dev.wirecord.explorer.input.GivenBytes;
import dev.wirecord.explorer.input.Piece;
import dev.wirecord.explorer.input.text.ByteList;
import dev.wirecord.explorer.input.text.BytesForm;
import dev.wirecord.explorer.input.text.Letters;
import dev.wirecord.explorer.input.text.WholeFrames;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** Extracts complete hex frames that follow other text in log lines. */
public final class LineForm implements BytesForm {

    private static final String BETWEEN = " :,-";

    /** As many numbers may stand between the words and the frames. */
    private static final int MAX_BEFORE = 8;

    @Override
    public Optional<GivenBytes> read(String text) {
        List<Piece> pieces = new ArrayList<>();
        boolean isBehindWords = false;
        for (int at = 0; at < text.length(); at++) {
            char c = text.charAt(at);
            if (c == '\n') {
                isBehindWords = false;
            } else if (!Letters.isHexDigit(c)) {
                isBehindWords |= Letters.isOfWord(c) && c != 'x';
            } else if (isBehindWords && !Letters.isOfWord(text.charAt(at - 1))) {
                at = Math.max(at, numbers(text, at, pieces) - 1);
            }
        }
        return pieces.isEmpty()
                ? Optional.empty()
                : Optional.of(new GivenBytes("hex in a text", pieces, List.of()).extractedFrom(text));
    }

    /** Reads groups of digits as long as they are bytes, adds the frames that they end with, and says where that is. */
    private static int numbers(String text, int from, List<Piece> pieces) {
        ByteList bytes = new ByteList();
        List<Integer> starts = new ArrayList<>();
        int last = from;
        int at = from;
        while (true) {
            int start = text.startsWith("0x", at) ? at + 2 : at;
            int end = start;
            while (end < text.length() && Letters.isHexDigit(text.charAt(end))) {
                end++;
            }
            boolean isWord = end < text.length() && Letters.isOfWord(text.charAt(end));
            if (end == start || (end - start) % 2 != 0 || isWord) {
                break;
            }
            if (starts.size() < MAX_BEFORE) {
                starts.add(bytes.size());
            }
            for (int i = start; i < end; i += 2) {
                bytes.add(Letters.hexDigit(text.charAt(i)) << 4 | Letters.hexDigit(text.charAt(i + 1)));
            }
            last = end;
            at = end;
            while (at < text.length() && BETWEEN.indexOf(text.charAt(at)) >= 0) {
                at++;
            }
        }
        byte[] all = bytes.toArray();
        for (int start : starts) {
            if (WholeFrames.fill(all, start)) {
                pieces.add(Piece.of(Arrays.copyOfRange(all, start, all.length)));
                break;
            }
        }
        return last;
    }
}
