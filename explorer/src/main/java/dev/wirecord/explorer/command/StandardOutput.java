package dev.wirecord.explorer.command;

import dev.wirecord.explorer.command.terminal.ExitCodes;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.nio.ByteBuffer;
import java.nio.channels.Pipe;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Standard output that records write errors, which print streams and writers swallow. A broken pipe is not an error: its reader,
 * such as {@code head}, has all that it wants.
 */
public final class StandardOutput extends OutputStream {

    private final OutputStream out = new FileOutputStream(FileDescriptor.out);
    private @Nullable IOException failure;
    private static volatile boolean abandoned;

    private StandardOutput() {}

    /** Replaces {@code System.out}. */
    public static StandardOutput install() {
        StandardOutput output = new StandardOutput();
        System.setOut(new PrintStream(output, false, StandardCharsets.UTF_8));
        return output;
    }

    /** Returns whether a write has hit a broken pipe, so that long listings can stop. */
    public static boolean isAbandoned() {
        return abandoned;
    }

    /** Returns a UTF-8 writer, because JSON is UTF-8 in every locale. */
    public PrintWriter writer() {
        return new PrintWriter(this, true, StandardCharsets.UTF_8);
    }

    @Override
    public void write(int b) throws IOException {
        write(new byte[] {(byte) b}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
        if (failure != null) {
            throw failure;
        }
        if (abandoned) {
            return;
        }
        try {
            out.write(bytes, offset, length);
        } catch (IOException e) {
            if (!isAbandoned(e)) {
                failure = e;
                throw e;
            }
            abandoned = true;
        }
    }

    /**
     * Returns the exit code of a finished command, taking write errors into account.
     *
     * @param code the command's own code
     * @param err receives the message about a write error
     */
    public int exitCode(int code, PrintWriter err) {
        if (failure == null) {
            return code;
        }
        err.println("wirecord: standard output cannot be written: " + failure.getMessage());
        err.flush();
        return code == ExitCodes.SOUND ? ExitCodes.WRONG : code;
    }

    /** Detects a broken pipe. The message is localized, so it is compared with that of a pipe broken on purpose. */
    private static boolean isAbandoned(IOException error) {
        String message = String.valueOf(error.getMessage());
        if (message.toLowerCase(Locale.ROOT).contains("pipe")) {
            return true;
        }
        try {
            Pipe pipe = Pipe.open();
            pipe.source().close();
            try (Pipe.SinkChannel sink = pipe.sink()) {
                sink.write(ByteBuffer.allocate(1));
                return false;
            }
        } catch (IOException broken) {
            return message.equals(broken.getMessage());
        }
    }
}
