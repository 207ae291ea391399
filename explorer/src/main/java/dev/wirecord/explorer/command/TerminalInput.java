package dev.wirecord.explorer.command;

import dev.wirecord.explorer.command.terminal.Terminal;
import java.io.File;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import picocli.CommandLine;
import picocli.CommandLine.ParseResult;

/**
 * Standard input from a terminal. When a command begins to read it, people are told what it waits for and how to end it:
 * otherwise it would seem to hang.
 */
public final class TerminalInput extends FilterInputStream {

    private static final String END = File.separatorChar == '\\' ? "Ctrl-Z and Enter" : "Ctrl-D";

    private final CommandLine command;
    private boolean begun;
    private boolean ended;

    private TerminalInput(InputStream in, CommandLine command) {
        super(in);
        this.command = command;
    }

    /** Puts it in the place of {@code System.in}, where that is a terminal. */
    public static void install(CommandLine command) {
        if (Terminal.hasInput()) {
            System.setIn(new TerminalInput(System.in, command));
        }
    }

    private void begin() {
        if (!begun) {
            begun = true;
            command.getErr().println("Waiting for " + awaited() + ". " + END + " on a line of its own ends the input.");
            command.getErr().flush();
        }
    }

    private String awaited() {
        ParseResult parsed = command.getParseResult();
        String name = parsed != null && parsed.hasSubcommand()
                ? parsed.subcommand().commandSpec().name()
                : "";
        return switch (name) {
            case "explain", "decode" -> "bytes in hex";
            case "encode" -> "JSON";
            default -> "input";
        };
    }

    @Override
    public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
    }

    /** A terminal could go on after its end, so that people would have to end it again. */
    @Override
    public int read(byte[] bytes, int offset, int length) throws IOException {
        begin();
        int read = ended ? -1 : super.read(bytes, offset, length);
        ended = read < 0;
        return read;
    }
}
