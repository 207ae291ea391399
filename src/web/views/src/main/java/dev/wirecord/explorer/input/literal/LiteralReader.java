package dev.wirecord.explorer.input.literal;

import dev.wirecord.explorer.input.GivenBytes;
import dev.wirecord.explorer.input.InputException;
import dev.wirecord.explorer.input.Piece;
import dev.wirecord.explorer.input.Speaker;
import dev.wirecord.explorer.input.text.ByteList;
import dev.wirecord.explorer.input.text.Letters;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/** Scans source code for list and string literals, and skips the surrounding syntax. */
final class LiteralReader {

    /** Strings that say what another one is, as in {@code Buffer.from("0000", "hex")} and in the JSON of a buffer. */
    private static final Set<String> ENCODINGS = Set.of(
            "hex",
            "base64",
            "base64url",
            "latin1",
            "binary",
            "ascii",
            "utf8",
            "utf-8",
            "iso-8859-1",
            "type",
            "data",
            "buffer");

    private static final String PUNCTUATION = ",;=:*&<>+.!@|/?\\%-~";

    /** As many numbers in brackets are bytes, whatever else is on the line, such as the time of a log. */
    private static final int SURELY_BYTES = 8;

    private static final int NONE = -1;

    private static final String ESCAPED = "a string with escapes";

    private static final String REPEATS = " <repeats ";
    private static final String TIMES = " times>";
    private static final int MAX_REPEATED = 1 << 24;

    /** No literal of bytes has more levels of brackets, and each level takes stack. */
    private static final int MAX_DEPTH = 100;

    private final String text;
    private final List<Piece> pieces = new ArrayList<>();
    private final List<String> notes = new ArrayList<>();

    /** Has the first variable that is concatenated with the literals. */
    private final NumberList concatenated;

    private final int lastBinaryEnd;

    private int at;
    private String form = "";
    private String language = "";
    private Speaker speaker = Speaker.UNKNOWN;
    private String word = "";
    private int wordEnd = NONE;
    private boolean isBase64;

    /** How many bytes the value has that comes next, as its type says. */
    private int declared = NONE;

    /** How many bytes were there but once, and stand for several. */
    private long repeated;

    private boolean isForeign;
    private int depth;

    /** Whether numbers outside of brackets may be a log's timestamp or a shell's prompt. */
    private boolean hasLogPrefix;

    LiteralReader(String text) {
        this.text = text;
        this.concatenated = new NumberList(text);
        this.lastBinaryEnd = text.lastIndexOf(BinaryLiteral.CLOSE);
    }

    /** The bytes; nothing when the text is something else. */
    Optional<GivenBytes> read() {
        NumberList loose = new NumberList(text);
        group((char) 0, loose);
        if (isForeign) {
            return Optional.empty();
        }
        int size = 0;
        for (Piece piece : pieces) {
            size += piece.bytes().length;
        }
        if (pieces.isEmpty()) {
            if (loose.count() < 2 || !word.isEmpty() || text.indexOf(',') < 0) {
                return Optional.empty();
            }
            value(loose);
        } else if (loose.count() > 0 && (!hasLogPrefix || size < SURELY_BYTES)) {
            return Optional.empty();
        }
        if (isForeign) {
            return Optional.empty();
        }
        concatenated.requireKnown();
        return Optional.of(new GivenBytes(form, pieces, notes));
    }

    /** Reads up to a closing bracket, and says whether it is there. */
    private boolean group(char closing, NumberList numbers) {
        while (!isForeign && at < text.length()) {
            char c = text.charAt(at);
            char next = at + 1 < text.length() ? text.charAt(at + 1) : 0;
            int behind = skipIgnored(c, next);
            if (behind > at) {
                at = behind;
            } else if (c == closing) {
                at++;
                return true;
            } else if (Letters.isDigit(c) || (c == '-' && isSign())) {
                number(closing, numbers);
            } else if (Letters.isOfWord(c)) {
                word(closing, numbers);
            } else if (c == '"' || c == '\'' || c == '`') {
                string(numbers, closing);
            } else if (c == '<' && text.startsWith("<Buffer", at)) {
                buffer();
            } else if (c == '<' && isBinary(closing)) {
                binary();
            } else if (c == '[' || c == '(' || c == '{') {
                depth++;
                isForeign |= depth > MAX_DEPTH;
                open(c, numbers);
                depth--;
            } else if (text.startsWith("...", at) || c == '\u2026') {
                boolean isBehindString =
                        !pieces.isEmpty() && (text.charAt(at - 1) == '"' || text.startsWith("<> ", at - 3));
                leftOut(numbers.count() > 0 || isBehindString);
            } else if (Letters.isSpace(c) || PUNCTUATION.indexOf(c) >= 0) {
                isForeign |= c == ';' && closing != 0 && numbers.count() > 0;
                boolean isShift = (c == '<' || c == '>') && next == c;
                if (isShift || SourceWords.isOperator(text, at)) {
                    numbers.addUnknown(at, at + (isShift ? 2 : 1));
                }
                at++;
            } else {
                isForeign = true;
            }
        }
        return closing == 0;
    }

    /** Returns the index after a comment, a directive's sign or a process id; the current index if none starts there. */
    private int skipIgnored(char c, char next) {
        if (c == '#' && (next == '[' || next == '!' || text.startsWith("#define", at))) {
            return at + 1;
        }
        if (text.startsWith("-- ", at) && SourceWords.before(text, at) == ',') {
            int lineEnd = text.indexOf('\n', at);
            return lineEnd < 0 ? text.length() : lineEnd;
        }
        int afterId = SourceWords.skipProcessId(text, at);
        return afterId > at ? afterId : Letters.behindComment(text, at);
    }

    /** Tells the start of a binary from a shift in a list, and from a C++ stream operator. */
    private boolean isBinary(char closing) {
        if (!text.startsWith(BinaryLiteral.OPEN, at) || at > lastBinaryEnd) {
            return false;
        }
        char before = SourceWords.before(text, at);
        boolean followsOperand = Letters.isOfWord(before) || before == ')';
        return !followsOperand || (closing == 0 && !text.startsWith("<< ", at));
    }

    private void binary() {
        BinaryLiteral binary = new BinaryLiteral(text, at);
        byte[] bytes = binary.bytes();
        String letters = lettersOf(bytes);
        boolean isEncoded =
                text.startsWith("<<\"", at) && (isBase64 || isHex(letters) || Base64Form.looksLikeIt(letters));
        at = binary.end();
        declared = NONE;
        hasLogPrefix = true;
        if (isEncoded) {
            plain(bytes, true);
        } else {
            add("an Erlang or Elixir binary", bytes);
        }
    }

    private void leftOut(boolean isOfValue) {
        if (isOfValue) {
            throw InputException.at(text, at, HexForm.LEFT_OUT);
        }
        at++;
    }

    private void word(char closing, NumberList numbers) {
        int start = at;
        int digits = 0;
        while (at < text.length() && Letters.isOfWord(text.charAt(at))) {
            digits += Letters.isHexDigit(text.charAt(at)) ? 1 : 0;
            at++;
        }
        boolean isOneDigit = digits == 1
                && closing == ']'
                && numbers.count() > 0
                && at < text.length()
                && ",]".indexOf(text.charAt(at)) >= 0;
        if (digits == at - start && (digits % 2 == 0 || isOneDigit)) {
            // Such as ff, in a list of hex numbers.
            numbers.add(start, at);
            return;
        }
        word = text.substring(start, at);
        wordEnd = at;
        if (SourceWords.isUnknownName(text, start, at)) {
            numbers.addUnknown(start, at);
            if (SourceWords.isConcatenated(text, start, at)) {
                concatenated.addUnknown(start, at);
            }
        }
        isBase64 |= SourceWords.decodesBase64(word);
        // The names that Wireshark gives to what the two sides of a stream have said.
        speaker = word.startsWith("peer0_") ? Speaker.ONE : word.startsWith("peer1_") ? Speaker.OTHER : speaker;
        if (language.isEmpty()) {
            language = SourceWords.languageOf(text, start, at);
        }
    }

    private void number(char closing, NumberList numbers) {
        int start = at++;
        while (at < text.length() && Letters.isOfWord(text.charAt(at))) {
            at++;
        }
        if (start > 0 && text.charAt(start - 1) == '@') {
            // Java's debuggers number objects.
            return;
        }
        if (start > 0 && text.charAt(start - 1) == '+' && text.startsWith(" more", at)) {
            at = start;
            leftOut(true);
        }
        if (closing == 0 && text.startsWith(":", wordEnd) && (word.equals("len") || word.equals("cap"))) {
            // As Go's debugger shows slices.
            declared = word.equals("len") ? integer(start, at) : declared;
            return;
        }
        boolean isLength = closing == 0 && word.toLowerCase(Locale.ROOT).endsWith("len") && !pieces.isEmpty();
        if (isLength) {
            requireLength(integer(start, at), pieces.get(pieces.size() - 1).bytes().length, start);
        } else {
            hasLogPrefix |= text.startsWith(":", at) && isBeforeDigit(at + 1);
            int end = at;
            // gdb repeats values of up to 64 bits. A longer number counts once for every 16 digits after its prefix.
            for (int left = repeats(Math.max(1, (end - start - 2) / 16)); left > 0; left--) {
                numbers.add(start, end);
            }
        }
    }

    /** Returns how often a value occurs, which gdb prints after a repeated one. Each time counts {@code weight} towards the limit. */
    private int repeats(int weight) {
        int start = at + REPEATS.length();
        int end = start;
        while (text.startsWith(REPEATS, at) && isBeforeDigit(end)) {
            end++;
        }
        int times = end > start && text.startsWith(TIMES, end) ? integer(start, end) : NONE;
        if (times < 0) {
            return 1;
        }
        repeated += (long) times * weight;
        if (repeated > MAX_REPEATED) {
            throw InputException.at(
                    text, at, "The total of all repetitions exceeds the limit of " + MAX_REPEATED + " bytes.");
        }
        at = end + TIMES.length();
        return times;
    }

    /** A number that is no byte, such as a length; -1 where there is none. */
    private int integer(int from, int to) {
        NumberList number = new NumberList(text);
        number.add(from, to);
        return number.single();
    }

    /** Tells a minus sign from the dash in {@code 0x00-0x0e}. */
    private boolean isSign() {
        return isBeforeDigit(at + 1)
                && !(at > 0 && Letters.isOfWord(text.charAt(at - 1)) && text.startsWith("0x", at + 1));
    }

    private boolean isBeforeDigit(int index) {
        return index < text.length() && Letters.isDigit(text.charAt(index));
    }

    private void requireLength(int said, int there, int place) {
        if (said >= 0 && said != there) {
            throw InputException.at(text, place, "The declared length is " + said + ", but found " + there + " bytes.");
        }
    }

    private void open(char opening, NumberList around) {
        int start = at++;
        boolean isAfterWord = wordEnd == start;
        if (opening == '(' && isAfterWord && SourceWords.isCast(word)) {
            isForeign |= !group(')', around);
            return;
        }
        if (opening == '(' && !isAfterWord) {
            at = SourceWords.skipLispFunction(text, at);
        }
        int known = pieces.size();
        NumberList numbers = new NumberList(text);
        boolean isClosed = group(opening == '[' ? ']' : opening == '(' ? ')' : '}', numbers);
        if (isForeign || numbers.count() == 0) {
            isForeign |= !isClosed;
            boolean isCast = opening == '(' && SourceWords.isBeforeNumber(text, at);
            if (!isCast) {
                around.addUnknown(numbers);
            }
            return;
        }
        if (!isClosed) {
            isForeign = numbers.count() < SURELY_BYTES;
            if (!isForeign) {
                throw InputException.at(text, start, "\"" + opening + "\" is not closed: the input is truncated.");
            }
            return;
        }
        boolean isType = opening != '{' && numbers.count() == 1;
        if (isType && (isAfterWord || isBeforeWord() || wordEnd > start)) {
            around.addUnknown(numbers);
            declared = numbers.single();
        } else if (known < pieces.size()) {
            isForeign = true;
        } else {
            value(numbers);
        }
    }

    private boolean isBeforeWord() {
        return at < text.length() && Letters.isOfWord(text.charAt(at));
    }

    private void value(NumberList numbers) {
        byte[] bytes;
        try {
            bytes = numbers.bytes();
        } catch (InputException e) {
            if (numbers.count() < SURELY_BYTES) {
                isForeign = true;
                return;
            }
            throw e;
        }
        numbers.requireKnown();
        requireLength(declared, bytes.length, at - 1);
        declared = NONE;
        boolean isDecimal = !numbers.isHex();
        add(
                !language.isEmpty()
                        ? "a " + language + " array"
                        : isDecimal ? "a list of decimal numbers" : "a list of hex numbers",
                bytes);
    }

    private void add(String newForm, byte[] bytes) {
        form = form.isEmpty() ? newForm : form;
        pieces.add(new Piece(speaker, 0, bytes));
        isBase64 = false;
    }

    private void string(NumberList numbers, char closing) {
        boolean isOfBytes = wordEnd == at
                && word.length() <= 2
                && word.toLowerCase(Locale.ROOT).contains("b");
        boolean isLetter = text.charAt(at) == '\'';
        StringLiteral string = new StringLiteral(text, at);
        at = string.end();
        byte[] bytes = string.bytes().toArray();
        int times = bytes.length == 1 ? repeats(1) : 1;
        if (times > 1) {
            ByteList all = new ByteList();
            for (int left = times; left > 0; left--) {
                all.add(string.bytes());
            }
            add(ESCAPED, all.toArray());
            return;
        }
        boolean isName = isBeforeColon() && !ENCODINGS.contains(lettersOf(bytes).toLowerCase(Locale.ROOT));
        if (!string.isClosed() || isName) {
            isForeign = true;
        } else if (isLetter && bytes.length == 1 && closing != 0) {
            numbers.add(bytes[0]);
        } else if (string.isEscaped()) {
            if (string.isWide()) {
                notes.add("Non-ASCII characters were read as one byte each, as in Java and JavaScript.");
            }
            add(ESCAPED, bytes);
        } else {
            plain(bytes, isOfBytes);
        }
    }

    /** A string without escapes has the hex or the base64 of bytes, or says how another one is encoded. */
    private void plain(byte[] letters, boolean isOfBytes) {
        String string = lettersOf(letters);
        if (ENCODINGS.contains(string.toLowerCase(Locale.ROOT))) {
            return;
        }
        if (!isBase64 && isHex(string)) {
            add("hex", HexForm.digits(string, 0, string.length()));
        } else if (isBase64 || Base64Form.looksLikeIt(string)) {
            add("base64", Base64Form.decode(string, 0, string.length()).get(0));
        } else if (isOfBytes) {
            add("a string", letters);
        } else {
            isForeign = true;
        }
    }

    private static String lettersOf(byte[] bytes) {
        char[] letters = new char[bytes.length];
        for (int i = 0; i < bytes.length; i++) {
            letters[i] = (char) (bytes[i] & 0xff);
        }
        return new String(letters);
    }

    private static boolean isHex(String string) {
        int digits = 0;
        for (int i = 0; i < string.length(); i++) {
            char c = string.charAt(i);
            if (Letters.isHexDigit(c)) {
                digits++;
            } else if (c != ' ' && c != ':') {
                return false;
            }
        }
        return digits > 0 && digits % 2 == 0;
    }

    /** Names in JSON have a colon behind them. */
    private boolean isBeforeColon() {
        int next = at;
        while (next < text.length() && Letters.isSpace(text.charAt(next))) {
            next++;
        }
        return next < text.length() && text.charAt(next) == ':';
    }

    /** A buffer as Node.js shows it, in hex. */
    private void buffer() {
        int start = at + "<Buffer".length();
        int end = text.indexOf('>', start);
        int leftOut = text.indexOf("...", start);
        if (end < 0 || (leftOut >= 0 && leftOut < end)) {
            at = end < 0 ? text.length() - 1 : leftOut;
            leftOut(true);
        }
        at = end + 1;
        add("a buffer of Node.js", HexForm.digits(text, start, end));
    }
}
