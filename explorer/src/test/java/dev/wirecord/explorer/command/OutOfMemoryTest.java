package dev.wirecord.explorer.command;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.explorer.command.terminal.OutOfMemory;
import gg.jte.TemplateException;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionException;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

class OutOfMemoryTest {

    private static final String MESSAGE =
            "wirecord: out of memory; increase the heap, for example with JDK_JAVA_OPTIONS=-Xmx8g";

    static Stream<Exception> wrappers() {
        OutOfMemoryError error = new OutOfMemoryError("Java heap space");
        return Stream.of(
                new TemplateException("Failed to render timeline.jte", error),
                // What try-with-resources throws if the JVM reuses its preallocated error for close().
                new IllegalArgumentException("Self-suppression not permitted", error),
                new CompletionException(new IllegalStateException(error)));
    }

    @ParameterizedTest
    @MethodSource("wrappers")
    void aCommandReportsAWrappedErrorInOneLine(Exception wrapper) {
        Callable<Integer> command = () -> {
            throw wrapper;
        };
        StringWriter err = new StringWriter();

        int code = new CommandLine(CommandSpec.wrapWithoutInspection(command))
                .setExecutionExceptionHandler(new ShortErrors())
                .setErr(new PrintWriter(err))
                .execute();

        assertEquals(MESSAGE, err.toString().strip());
        assertEquals(1, code);
    }

    @Test
    void anotherThreadReportsItInOneLine() {
        assertEquals(MESSAGE, uncaught(new InternalError(new OutOfMemoryError())));
    }

    @Test
    void otherErrorsKeepTheirStackTrace() {
        assertTrue(uncaught(new IllegalStateException()).contains("\tat " + OutOfMemoryTest.class.getName()));
    }

    private static String uncaught(Throwable error) {
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        OutOfMemory.handler(new PrintStream(err, true, UTF_8)).uncaughtException(Thread.currentThread(), error);
        return err.toString(UTF_8).strip();
    }
}
