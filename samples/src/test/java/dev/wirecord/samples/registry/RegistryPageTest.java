package dev.wirecord.samples.registry;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.wirecord.codec.ApiVersionRange;
import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.codec.NegotiatedVersions;
import dev.wirecord.error.UnknownApiException;
import dev.wirecord.error.UnsupportedVersionException;
import dev.wirecord.frame.FrameDecoder;
import dev.wirecord.frame.Frames;
import dev.wirecord.frame.RequestFrame;
import dev.wirecord.frame.RequestHeader;
import dev.wirecord.frame.ResponseFrame;
import dev.wirecord.frame.ResponseHeader;
import dev.wirecord.support.JavaSource;
import dev.wirecord.support.Page;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Runs the examples of registry.md and compares their code with the page. */
class RegistryPageTest {

    private static final Page PAGE = Page.read("reference/registry.md");

    /** The size, the correlation id, the header's tag section, the field {@code granted} and the body's tag section. */
    private static final byte[] REPLY = HexFormat.of().parseHex("00000007" + "00000007" + "00" + "01" + "00");

    private final CodecRegistry registry = CodecRegistry.of(LeaseRequestCodec.INSTANCE, LeaseResponseCodec.INSTANCE);

    @Test
    void theExamplesHaveTheExpectedResults() {
        ByteArrayOutputStream printed = new ByteArrayOutputStream();
        examples(new PrintStream(printed, true, StandardCharsets.UTF_8));

        assertEquals(
                """
                LeaseRequest[name=db, ttlMs=500]
                0-1
                1
                00 00 00 16 05 14 00 01 00 00 00 07 00 03 61 70 70 00 03 64 62 00 00 01 f4 00
                LeaseResponse[granted=true]
                []
                LeaseRequest[name=db, ttlMs=500]
                """.lines().toList(),
                printed.toString(StandardCharsets.UTF_8).lines().toList());
    }

    @Test
    void thePageShowsTheExamples() {
        assertEquals(JavaSource.ofTest(getClass()).examples(), PAGE.blocks("java"));
    }

    @Test
    void theLookupsReturnACodecOrThrow() {
        assertSame(LeaseRequestCodec.INSTANCE, registry.request(1300));
        assertSame(LeaseResponseCodec.INSTANCE, registry.response(1300));
        assertSame(LeaseRequestCodec.INSTANCE, registry.codec(LeaseRequest.class));
        assertSame(LeaseRequestCodec.INSTANCE, registry.codec("LeaseRequest"));
        assertEquals(1, registry.response(1300, 1).version());
        assertEquals("Lease", registry.api(1300).orElseThrow().name());

        assertThrows(UnknownApiException.class, () -> registry.request(1301));
        assertThrows(UnknownApiException.class, () -> registry.response(1301, 0));
        assertThrows(UnsupportedVersionException.class, () -> registry.request(1300, 2));
        assertThrows(UnknownApiException.class, () -> registry.codec(String.class));
        assertThrows(UnknownApiException.class, () -> registry.codec("Lease"));
        assertEquals(Optional.empty(), registry.api(1301));
    }

    @Test
    void theSocketCallDecodesTheResponse() throws IOException {
        assertEquals(new LeaseResponse(true), callServerThatSends(REPLY));
    }

    @Test
    void theSocketCallReportsATruncatedResponse() {
        assertThrows(EOFException.class, () -> callServerThatSends(Arrays.copyOf(REPLY, REPLY.length - 1)));
    }

    private Object callServerThatSends(byte[] reply) throws IOException {
        LeaseRequest request = new LeaseRequest("db", 500);
        try (ServerSocket listener = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                Socket client = new Socket(listener.getInetAddress(), listener.getLocalPort());
                Socket server = listener.accept()) {
            client.setSoTimeout(60_000);
            server.setSoTimeout(60_000);
            // The response is sent in advance, so that the test needs no second thread.
            server.getOutputStream().write(reply);
            server.shutdownOutput();

            Object response = call(client, request);

            client.shutdownOutput();
            ByteBuffer received = ByteBuffer.wrap(server.getInputStream().readAllBytes());
            assertEquals(request, new Frames(registry).decodeRequest(received).body());
            return response;
        }
    }

    private void examples(PrintStream out) {
        LeaseRequest request = new LeaseRequest("db", 500);
        byte[] body = registry.codec(LeaseRequest.class).at(1).encode(request);

        out.println(registry.request(1300, 1).decode(body));
        out.println(registry.codec("LeaseResponse").versions());

        // tag::manual[]
        NegotiatedVersions versions = registry.negotiate(List.of(new ApiVersionRange(1300, 0, 4)));
        int version = versions.bestFor(request);
        // end::manual[]
        out.println(version);

        LeaseResponse response = new LeaseResponse(true);
        Frames frames = new Frames(registry);
        byte[] sent = frames.encodeRequest(new RequestHeader(1300, version, 7, "app"), request);

        RequestFrame<?> received = frames.decodeRequest(ByteBuffer.wrap(sent));
        ResponseHeader header = new ResponseHeader(received.header().correlationId());
        byte[] reply = frames.encodeResponse(1300, version, header, response);

        ResponseFrame<?> decoded = frames.decodeResponse(ByteBuffer.wrap(reply), 1300, version);
        out.println(HexFormat.ofDelimiter(" ").formatHex(sent));
        out.println(decoded.body());

        FrameDecoder decoder = new FrameDecoder();
        out.println(decoder.feed(ByteBuffer.wrap(sent, 0, 10)));
        for (ByteBuffer frame : decoder.feed(ByteBuffer.wrap(sent, 10, sent.length - 10))) {
            out.println(frames.decodeRequest(frame).body());
        }
    }

    private Object call(Socket socket, LeaseRequest request) throws IOException {
        // tag::manual[]
        Frames frames = new Frames(registry).withUnprefixedInput();
        socket.getOutputStream().write(frames.encodeRequest(new RequestHeader(1300, 1, 7, "app"), request));

        DataInputStream in = new DataInputStream(socket.getInputStream());
        int size = in.readInt();
        byte[] reply = in.readNBytes(size);
        if (reply.length < size) {
            throw new EOFException("the connection closed inside a response");
        }
        ResponseFrame<?> decoded = frames.decodeResponse(ByteBuffer.wrap(reply), 1300, 1);
        // end::manual[]
        return decoded.body();
    }
}
