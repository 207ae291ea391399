package dev.wirecord.explorer.command;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.wirecord.explorer.Wirecord;
import dev.wirecord.explorer.command.terminal.Terminal;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.OS;
import picocli.CommandLine;

class TerminalInputTest {

    private final InputStream before = System.in;

    @AfterEach
    void restore() {
        System.setIn(before);
        System.clearProperty(Terminal.INPUT);
    }

    private static String err(boolean terminal, String input, String... arguments) {
        System.setProperty(Terminal.INPUT, String.valueOf(terminal));
        System.setIn(new ByteArrayInputStream(input.getBytes(StandardCharsets.UTF_8)));
        StringWriter err = new StringWriter();
        CommandLine command = Wirecord.commandLine()
                .setOut(new PrintWriter(new StringWriter()))
                .setErr(new PrintWriter(err));
        TerminalInput.install(command);
        assertEquals(0, command.execute(arguments));
        return err.toString();
    }

    @Test
    void saysWhatItWaitsForOnATerminalAlone() {
        String keys = OS.WINDOWS.isCurrentOs() ? "Ctrl-Z and Enter" : "Ctrl-D";
        String end = " " + keys + " on a line of its own ends the input." + System.lineSeparator();

        assertEquals("Waiting for JSON." + end, err(true, "{}", "encode", "ApiVersions", "-v", "0"));
        assertEquals("Waiting for bytes in hex." + end, err(true, "0000000a 0012 0000 00000007 0000", "explain"));
        assertEquals("", err(true, "", "encode", "ApiVersions", "-v", "0", "{}"));
        assertEquals("", err(false, "{}", "encode", "ApiVersions", "-v", "0"));
    }
}
