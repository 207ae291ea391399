package dev.wirecord.explorer.command;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.explorer.Wirecord;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A command that does not end by itself. */
public final class RunningCommand implements AutoCloseable {

    private static final long LIMIT_NANOS = 30_000_000_000L;

    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();
    private final Thread thread;

    private RunningCommand(String... arguments) {
        thread = new Thread(() -> Wirecord.commandLine()
                .setOut(new PrintWriter(out, true))
                .setErr(new PrintWriter(err, true))
                .execute(arguments));
        thread.start();
    }

    public static RunningCommand start(String... arguments) {
        return new RunningCommand(arguments);
    }

    /** The group of a pattern, once the command has printed it to either output. */
    public String await(String pattern) throws InterruptedException {
        long end = System.nanoTime() + LIMIT_NANOS;
        while (true) {
            boolean isRunning = thread.isAlive();
            Matcher printed = Pattern.compile(pattern).matcher(err + "\n" + out);
            if (printed.find()) {
                return printed.group(1);
            }
            assertTrue(isRunning && System.nanoTime() < end, () -> err + "\n" + out);
            Thread.sleep(10);
        }
    }

    /** What the command has printed, once it is that many lines. */
    List<String> lines(int count) throws InterruptedException {
        long end = System.nanoTime() + LIMIT_NANOS;
        while (out.toString().lines().count() < count) {
            assertTrue(System.nanoTime() < end, out::toString);
            Thread.sleep(10);
        }
        return out.toString().lines().toList();
    }

    /** Waits for {@code serve} to start, and returns the HTML of one of its pages. */
    String page(String path) throws IOException, InterruptedException {
        try (InputStream page =
                URI.create(await("(http://[^/\\s]+/)") + path).toURL().openStream()) {
            return new String(page.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    /** Returns what the command has written to standard error so far. */
    String err() {
        return err.toString();
    }

    @Override
    public void close() {
        thread.interrupt();
        try {
            thread.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
