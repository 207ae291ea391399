package dev.wirecord.explorer.command.terminal;

import java.util.Objects;
import picocli.CommandLine.Help.Ansi;

/** When to write in colour. */
public enum ColorMode {
    /** On a terminal, unless the environment variable {@code NO_COLOR} is set. */
    AUTO,
    /** Always. */
    ALWAYS,
    /** Never. */
    NEVER;

    /** Whether to write escape sequences. */
    public Ansi ansi() {
        return switch (this) {
            case ALWAYS -> Ansi.ON;
            case NEVER -> Ansi.OFF;
            case AUTO -> automatic();
        };
    }

    /**
     * Returns picocli's own choice, unless the output is no terminal and colours are not forced. On Windows, picocli takes
     * the variable {@code TERM} for a terminal, which Git Bash also sets for files and pipes.
     */
    public static Ansi picocliDefault() {
        boolean isForced = Boolean.getBoolean("picocli.ansi")
                || !Objects.requireNonNullElse(System.getenv("CLICOLOR_FORCE"), "0")
                        .equals("0");
        return isForced || Terminal.hasOutput() || Terminal.hasConsole() ? Ansi.AUTO : Ansi.OFF;
    }

    private static Ansi automatic() {
        if (!Terminal.isKnown()) {
            return picocliDefault();
        }
        String noColor = System.getenv("NO_COLOR");
        return Terminal.hasOutput() && (noColor == null || noColor.isEmpty()) ? Ansi.ON : Ansi.OFF;
    }
}
