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
 * Standard output that knows whether all of it was written, which print streams and writers keep to themselves. A pipe whose
 * reader has gone is no failure: it has read what it wanted, as {@code head} does.
 */
public final class StandardOutput extends OutputStream {

    private final OutputStream out = new FileOutputStream(FileDescriptor.out);
    private @Nullable IOException failure;
    private static volatile boolean abandoned;

    private StandardOutput() {}

    /** Puts it in the place of {@code System.out}. */
    public static StandardOutput install() {
        StandardOutput output = new StandardOutput();
        System.setOut(new PrintStream(output, false, StandardCharsets.UTF_8));
        return output;
    }

    /** Whether the reader of the pipe has gone, so that long listings can end. */
    public static boolean isAbandoned() {
        return abandoned;
    }

    /** A writer of UTF-8, since JSON is that whatever the locale. */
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
     * The exit code of a command that has written all it had to.
     *
     * @param code the command's own code
     * @param err where to say that standard output failed
     */
    public int exitCode(int code, PrintWriter err) {
        if (failure == null) {
            return code;
        }
        err.println("wirecord: standard output cannot be written: " + failure.getMessage());
        err.flush();
        return code == ExitCodes.SOUND ? ExitCodes.WRONG : code;
    }

    /** Systems say it in the user's language, so a pipe of our own shows the words. */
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
