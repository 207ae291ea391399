package dev.wirecord.explorer.command;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.explorer.Wirecord;
import dev.wirecord.support.JdkCommand;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@code wirecord proxy} in its own JVM, because signals and pipes belong to a process. */
@Tag("slow")
class ProxyProcessTest {

    private static final int TIMEOUT_MS = 60_000;

    @TempDir
    private Path folder;

    private ServerSocket broker;
    private Process proxy;
    private Socket client;

    @BeforeEach
    void start() throws Exception {
        broker = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        broker.setSoTimeout(TIMEOUT_MS);

        proxy = new ProcessBuilder(JdkCommand.java(
                        "-cp",
                        System.getProperty("java.class.path"),
                        Wirecord.class.getName(),
                        "proxy",
                        "127.0.0.1:" + broker.getLocalPort(),
                        "--port",
                        "0",
                        "--record",
                        recording()))
                .redirectError(folder.resolve("err").toFile())
                .start();
        await(() -> errors().contains("Ctrl-C ends it.\n"));
        int port = Integer.parseInt(errors().replaceAll("(?s).*:(\\d+) reach.*", "$1"));
        client = new Socket(InetAddress.getLoopbackAddress(), port);
    }

    @AfterEach
    void stop() throws IOException {
        proxy.destroyForcibly();
        broker.close();
        client.close();
    }

    /** SIGINT runs the same shutdown hook, but a build in the background ignores it, and so do its children. */
    @Test
    void aSignalKeepsInFlightRequests() throws Exception {
        try (Socket upstream = sendThreeRequests(0)) {
            terminate();

            assertExit(143);
            assertEquals(-1, upstream.getInputStream().read());
            assertEquals(3, unanswered(recorded()));
            assertEquals(3, unanswered(new String(proxy.getInputStream().readAllBytes(), StandardCharsets.UTF_8)));
        }
    }

    @Test
    void aFullPipeDoesNotLoseInFlightRequests() throws Exception {
        // Each NUL of the client id is printed as six characters, so one line overfills the pipe.
        try (Socket upstream = sendThreeRequests(Short.MAX_VALUE)) {
            respondToFirst(upstream);
            await(() -> proxy.getInputStream().available() > 0);
            terminate();

            assertExit(143);
            assertEquals(2, unanswered(recorded()));
        }
    }

    @Test
    void aClosedPipeStopsTheCommand() throws Exception {
        proxy.getInputStream().close();
        try (Socket upstream = sendThreeRequests(0)) {
            respondToFirst(upstream);

            assertExit(0);
            assertEquals(2, unanswered(recorded()));
        }
    }

    @Test
    void aWarningOfTheLibraryIsOneLine() throws Exception {
        client.getOutputStream().write("GET / HTTP/1.1\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
        await(() -> errors().contains("wirecord: warning: "));
        terminate();

        assertExit(143);
        assertTrue(errors().matches("(?s).*Ctrl-C ends it.\nwirecord: warning: [^\n]+\n"), errors());
    }

    /** Sends ListGroups v0 requests, and returns the broker's socket once they have all arrived there. */
    private Socket sendThreeRequests(int clientIdLength) throws IOException {
        ByteBuffer request = ByteBuffer.allocate(14 + clientIdLength)
                .putInt(0, 10 + clientIdLength)
                .putShort(4, (short) 16)
                .putShort(12, (short) clientIdLength);
        for (int id = 1; id <= 3; id++) {
            client.getOutputStream().write(request.putInt(8, id).array());
        }
        Socket upstream = broker.accept();
        upstream.setSoTimeout(TIMEOUT_MS);
        int size = 3 * request.capacity();
        assertEquals(size, upstream.getInputStream().readNBytes(size).length);
        return upstream;
    }

    private static void respondToFirst(Socket upstream) throws IOException {
        upstream.getOutputStream()
                .write(ByteBuffer.allocate(14).putInt(10).putInt(1).array());
    }

    /** Sends SIGTERM. Process.destroy would also close the pipes. */
    private void terminate() {
        assertTrue(proxy.toHandle().destroy());
    }

    private void assertExit(int code) throws Exception {
        assertTrue(proxy.waitFor(TIMEOUT_MS, TimeUnit.MILLISECONDS), "Timed out waiting for the proxy to exit");
        assertEquals(code, proxy.exitValue(), errors());
    }

    private void await(Callable<Boolean> condition) throws Exception {
        long deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(TIMEOUT_MS);
        while (!condition.call()) {
            assertTrue(proxy.isAlive() && System.nanoTime() < deadline, errors());
            Thread.sleep(10);
        }
    }

    private String recording() {
        return folder.resolve("traffic.wirecord").toString();
    }

    private String recorded() {
        Run run = Run.of("explain", "-f", recording()).expect(0);
        assertEquals("", run.err());
        return run.out();
    }

    private String errors() throws IOException {
        return Files.readString(folder.resolve("err"));
    }

    private static long unanswered(String listing) {
        return listing.lines().filter(line -> line.endsWith("no response")).count();
    }
}
