package dev.wirecord.explorer.command;

import dev.wirecord.explorer.command.terminal.Terminal;
import dev.wirecord.explorer.command.terminal.WordWrap;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;

/** Breaks lines between words where a terminal would break them inside. */
public final class FittedWriter extends Writer {

    private final Writer out;
    private final int width;
    private final StringBuilder line = new StringBuilder();

    public FittedWriter(Writer out, int width) {
        this.out = out;
        this.width = width;
    }

    /** The error output, whose lines are broken if it is a terminal. */
    public static PrintWriter ofErrors(PrintWriter err) {
        int width = Terminal.errorWidth();
        return width == Integer.MAX_VALUE ? err : new PrintWriter(new FittedWriter(err, width), true);
    }

    @Override
    public void write(char[] text, int offset, int length) throws IOException {
        for (int i = offset; i < offset + length; i++) {
            line.append(text[i]);
            if (text[i] == '\n') {
                out.write(WordWrap.fit(takeLine(), width));
            }
        }
    }

    /** What is no line yet is written as it is: it may be a line that is written over and over. */
    @Override
    public void flush() throws IOException {
        out.write(takeLine());
        out.flush();
    }

    /** Removes the buffered line before it is written, so that a line that fails is not retried with every later one. */
    private String takeLine() {
        String text = line.toString();
        line.setLength(0);
        return text;
    }

    @Override
    public void close() throws IOException {
        flush();
        out.close();
    }
}
