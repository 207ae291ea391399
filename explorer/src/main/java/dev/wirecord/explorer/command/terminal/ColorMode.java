package dev.wirecord.explorer.command.terminal;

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

    private static Ansi automatic() {
        if (!Terminal.isKnown()) {
            return Ansi.AUTO;
        }
        String noColor = System.getenv("NO_COLOR");
        return Terminal.hasOutput() && (noColor == null || noColor.isEmpty()) ? Ansi.ON : Ansi.OFF;
    }
}
