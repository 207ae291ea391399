package dev.wirecord.explorer.input;

/** Input that cannot be read as what it should be; it says where and why. */
public class InputException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private final int place;

    /** The text with the place, in which lines are counted once somebody asks: most errors are found while other forms are tried. */
    private final transient String text;

    /** Says what is wrong, and where. */
    public InputException(String message) {
        this(message, 0, null);
    }

    /** Creates an error at an index of a text. */
    protected InputException(String message, int place, String text) {
        super(message);
        this.place = place;
        this.text = text;
    }

    /** Says what is wrong at an index of a text, by line and column. */
    public static InputException at(String text, int index, String reason) {
        return new InputException(reason, index, text);
    }

    /** Creates an error whose message already names its position; {@code place} ranks it against those of other forms. */
    public static InputException at(int place, String message) {
        return new InputException(message, place, null);
    }

    /** How far the text was read before; 0 where nobody says. */
    public int place() {
        return place;
    }

    @Override
    public String getMessage() {
        if (text == null) {
            return super.getMessage();
        }
        int line = 1;
        int start = 0;
        for (int i = 0; i < place; i++) {
            if (text.charAt(i) == '\n') {
                line++;
                start = i + 1;
            }
        }
        return "Line " + line + ", column " + (place - start + 1) + ": " + super.getMessage();
    }
}
