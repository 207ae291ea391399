package dev.wirecord.explorer.command.terminal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import org.junit.jupiter.api.Test;

class LogLinesTest {

    @Test
    void aWarningWithCausesIsOneEscapedLine() {
        LogRecord record = new LogRecord(Level.WARNING, "closed {0}");
        record.setParameters(new Object[] {"a\u001b[31m"});
        record.setThrown(
                new IOException("read\nfailed", new IllegalStateException(new OutOfMemoryError("Java heap space"))));
        StringWriter err = new StringWriter();

        new LogLines(new PrintWriter(err)).publish(record);

        String line = err.toString().strip();
        assertEquals(1, line.lines().count(), line);
        assertTrue(line.startsWith("wirecord: warning: closed a\\u001b[31m: read"), line);
        assertTrue(line.endsWith("failed: java.lang.OutOfMemoryError: Java heap space"), line);
    }
}
