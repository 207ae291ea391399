package dev.wirecord.explorer.command.terminal;

import dev.wirecord.explain.ByteSection;
import picocli.CommandLine.Help.Ansi;
import picocli.CommandLine.Help.Ansi.IStyle;
import picocli.CommandLine.Help.Ansi.Style;

/** Colours a text, where there is colour. */
public final class Paint {

    /** One of a terminal's 256 colours. Picocli's own writes its number in the digits of the user's language. */
    private record Numbered(int color) implements IStyle {

        @Override
        public String on() {
            return CSI + "38;5;" + color + "m";
        }

        @Override
        public String off() {
            return CSI + "39m";
        }
    }

    private Paint() {}

    public static String text(Ansi ansi, String text, IStyle... styles) {
        if (!ansi.enabled() || styles.length == 0 || text.isEmpty()) {
            return text;
        }
        // Not Style.off, which ends bold with a code that some terminals take for an underline.
        return Style.on(styles) + text + Style.reset.on();
    }

    /** The colour of a part of a message. */
    static IStyle[] of(ByteSection section) {
        return switch (section) {
            case FRAME -> new IStyle[] {new Numbered(250)};
            case HEADER -> Style.parse("fg(cyan)");
            case REQUEST_BODY, BODY -> Style.parse("fg(green)");
            case RESPONSE_BODY -> Style.parse("fg(blue)");
            case RECORD_BATCH -> Style.parse("fg(yellow)");
            case RECORD -> Style.parse("fg(magenta)");
            case TAGGED_FIELDS -> new IStyle[] {new Numbered(208)};
            case UNKNOWN -> new IStyle[0];
        };
    }
}
