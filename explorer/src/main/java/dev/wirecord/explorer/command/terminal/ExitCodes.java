package dev.wirecord.explorer.command.terminal;

/** How commands end. */
public final class ExitCodes {

    /** All is well. */
    public static final int SOUND = 0;
    /** Bytes or JSON are wrong or cannot be read, or the output cannot be written. */
    public static final int WRONG = 1;
    /** Options or names are wrong. */
    public static final int USAGE = 2;

    /** The codes in a command's help. */
    public static final String SOUND_HELP = "0:The input is valid, or there was no input.";

    public static final String WRONG_HELP = "1:The input is invalid or unreadable, or the output cannot be written.";
    public static final String UNWRITTEN_HELP = "1:The output cannot be written.";
    public static final String USAGE_HELP = "2:Unknown option, name or version.";

    private ExitCodes() {}
}
