package dev.wirecord.samples.registry;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.wirecord.codec.ApiVersionRange;
import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.codec.NegotiatedVersions;
import dev.wirecord.frame.FrameDecoder;
import dev.wirecord.frame.Frames;
import dev.wirecord.frame.RequestFrame;
import dev.wirecord.frame.RequestHeader;
import dev.wirecord.frame.ResponseFrame;
import dev.wirecord.frame.ResponseHeader;
import dev.wirecord.support.JavaSource;
import dev.wirecord.support.Page;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Runs the examples of registry.md and compares their code with the page. */
class RegistryPageTest {

    private static final Page PAGE = Page.read("reference/registry.md");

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

    private static void examples(PrintStream out) {
        CodecRegistry registry = CodecRegistry.of(LeaseRequestCodec.INSTANCE, LeaseResponseCodec.INSTANCE);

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
        // tag::manual[]
        Frames frames = new Frames(registry);
        byte[] sent = frames.encodeRequest(new RequestHeader(1300, version, 7, "app"), request);

        RequestFrame<?> received = frames.decodeRequest(ByteBuffer.wrap(sent));
        ResponseHeader header = new ResponseHeader(received.header().correlationId());
        byte[] reply = frames.encodeResponse(1300, version, header, response);

        ResponseFrame<?> decoded = frames.decodeResponse(ByteBuffer.wrap(reply), 1300, version);
        // end::manual[]
        out.println(HexFormat.ofDelimiter(" ").formatHex(sent));
        out.println(decoded.body());

        FrameDecoder decoder = new FrameDecoder();
        out.println(decoder.feed(ByteBuffer.wrap(sent, 0, 10)));
        for (ByteBuffer frame : decoder.feed(ByteBuffer.wrap(sent, 10, sent.length - 10))) {
            out.println(frames.decodeRequest(frame).body());
        }
    }
}
