package dev.wirecord.jmh;

import dev.wirecord.frame.Frames;
import dev.wirecord.jmh.message.CommonApi;
import dev.wirecord.jmh.message.Draw;
import java.nio.ByteBuffer;
import java.util.Arrays;
import org.apache.kafka.common.protocol.SendBuilder;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.RequestHeader;

/**
 * Warms up both libraries with mixed frames, for a benchmark that measures the frames of one API.
 *
 * <p>{@link Profile} alone is not enough, because it uses only message bodies. Wirecord's bodies and frames share the call
 * sites that select a codec, and those of kafka-clients do not. The JIT would therefore specialize only the baseline for
 * the measured API.
 */
final class FrameProfile {

    private FrameProfile() {}

    /** Runs {@link Profile}, and then passes frames of every common API through both libraries that many times. */
    static void make(Frames frames, int rounds) {
        Profile.make(rounds);
        Draw draw = Draw.ascii(1);
        for (int i = 0; i < rounds; i++) {
            for (CommonApi api : CommonApi.values()) {
                use(frames, Exchange.of(frames, api, api.request(draw), draw));
            }
        }
    }

    private static void use(Frames frames, Exchange exchange) {
        ByteBuffer request = ByteBuffer.wrap(exchange.encodeRequest(frames));
        ByteBuffer response = ByteBuffer.wrap(exchange.encodeResponse(frames));
        exchange.verifyDecoding(frames, request, response);

        RequestHeader header = RequestHeader.parse(request.position(Integer.BYTES));
        AbstractResponse parsed = AbstractResponse.parseResponse(response.position(Integer.BYTES), header);
        if (!parsed.data().equals(exchange.kafkaResponse().body())) {
            throw new IllegalStateException("parseResponse decodes a different response: " + parsed);
        }

        byte[] ours = Channel.joined(frames.gatherRequest(exchange.requestHeader(), exchange.request()));
        byte[] theirs = Channel.bytes(
                SendBuilder.buildRequestSend(header, exchange.kafkaRequest().body()));
        if (!Arrays.equals(ours, theirs)) {
            throw new IllegalStateException("SendBuilder gathers different bytes for " + header);
        }
    }
}
