package dev.wirecord.explorer.command.terminal;

import java.io.PrintStream;
import java.io.PrintWriter;

/** Reports an {@link OutOfMemoryError} in one line, also if a library or the JDK has wrapped it. */
public final class OutOfMemory {

    /** A constant, so that printing it needs hardly any memory. */
    private static final String MESSAGE =
            "wirecord: out of memory; increase the heap, for example with JDK_JAVA_OPTIONS=-Xmx8g";

    /** Causes can form a cycle. */
    private static final int MAX_CAUSES = 16;

    private OutOfMemory() {}

    /** Returns whether the error or one of its causes is an {@link OutOfMemoryError}. */
    public static boolean caused(Throwable error) {
        Throwable cause = error;
        for (int i = 0; cause != null && i < MAX_CAUSES; i++, cause = cause.getCause()) {
            if (cause instanceof OutOfMemoryError) {
                return true;
            }
        }
        return false;
    }

    /** Prints the message, and returns the exit code. */
    public static int report(PrintWriter err) {
        err.println(MESSAGE);
        err.flush();
        return ExitCodes.WRONG;
    }

    /** Returns a handler that reports these errors, and prints the stack trace of any other. */
    public static Thread.UncaughtExceptionHandler handler(PrintStream err) {
        return (thread, error) -> {
            if (caused(error)) {
                err.println(MESSAGE);
            } else {
                err.print("Exception in thread \"" + thread.getName() + "\" ");
                error.printStackTrace(err);
            }
        };
    }
}
