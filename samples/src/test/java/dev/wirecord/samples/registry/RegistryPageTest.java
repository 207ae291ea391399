package dev.wirecord.samples.registry;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.wirecord.codec.ApiVersionRange;
import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.codec.NegotiatedVersions;
import dev.wirecord.frame.FrameDecoder;
import dev.wirecord.frame.Frames;
import dev.wirecord.frame.RequestFrame;
import dev.wirecord.frame.RequestHeader;
import dev.wirecord.frame.ResponseHeader;
import dev.wirecord.support.JavaSource;
import dev.wirecord.support.Page;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Runs the examples of registry.md and compares their code and output with the page. */
class RegistryPageTest {

    private static final Page PAGE = Page.read("reference/registry.md");

    @Test
    void theExamplesPrintWhatThePageShows() {
        ByteArrayOutputStream printed = new ByteArrayOutputStream();
        examples(new PrintStream(printed, true, StandardCharsets.UTF_8));

        assertEquals(
                String.join("\n", PAGE.blocks("text")).lines().toList(),
                printed.toString(StandardCharsets.UTF_8).lines().toList());
    }

    @Test
    void thePageShowsTheExamples() {
        List<String> examples = new ArrayList<>();
        for (Class<?> type : List.of(LeaseRequest.class, LeaseResponse.class, getClass())) {
            examples.addAll(JavaSource.ofTest(type).examples());
        }

        assertEquals(String.join("\n\n", examples), String.join("\n\n", PAGE.blocks("java")));
    }

    private static void examples(PrintStream out) {
        // tag::manual[]
        CodecRegistry registry = CodecRegistry.of(LeaseRequestCodec.INSTANCE, LeaseResponseCodec.INSTANCE);
        // end::manual[]

        // tag::manual[]
        LeaseRequest request = new LeaseRequest("db", 500);
        byte[] body = registry.codec(LeaseRequest.class).at(1).encode(request);

        out.println(registry.request(1300, 1).decode(body));
        out.println(registry.codec("LeaseResponse").versions());
        // end::manual[]

        // tag::manual[]
        NegotiatedVersions versions = registry.negotiate(List.of(new ApiVersionRange(1300, 0, 4)));
        int version = versions.bestFor(request);
        out.println(version);
        // end::manual[]

        // tag::manual[]
        Frames frames = new Frames(registry);
        byte[] sent = frames.encodeRequest(new RequestHeader(1300, version, 7, "app"), request);
        out.println(HexFormat.ofDelimiter(" ").formatHex(sent));

        RequestFrame<?> received = frames.decodeRequest(ByteBuffer.wrap(sent));
        ResponseHeader header = new ResponseHeader(received.header().correlationId());
        byte[] reply = frames.encodeResponse(1300, version, header, new LeaseResponse(true));

        out.println(frames.decodeResponse(ByteBuffer.wrap(reply), 1300, version).body());
        // end::manual[]

        // tag::manual[]
        FrameDecoder decoder = new FrameDecoder();
        out.println(decoder.feed(ByteBuffer.wrap(sent, 0, 10)));
        for (ByteBuffer frame : decoder.feed(ByteBuffer.wrap(sent, 10, sent.length - 10))) {
            out.println(frames.decodeRequest(frame).body());
        }
        // end::manual[]
    }
}
