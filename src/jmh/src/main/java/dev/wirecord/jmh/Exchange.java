package dev.wirecord.jmh;

import dev.wirecord.frame.Frames;
import dev.wirecord.frame.RequestHeader;
import dev.wirecord.frame.ResponseHeader;
import dev.wirecord.jmh.message.CommonApi;
import dev.wirecord.jmh.message.Draw;
import java.nio.ByteBuffer;
import java.util.Arrays;
import org.apache.kafka.common.message.RequestHeaderData;
import org.apache.kafka.common.message.ResponseHeaderData;

/** A request and its response, as Wirecord's records and as kafka-clients' objects. */
record Exchange(
        RequestHeader requestHeader,
        Object request,
        ResponseHeader responseHeader,
        Object response,
        KafkaFrames.Frame<RequestHeaderData> kafkaRequest,
        KafkaFrames.Frame<ResponseHeaderData> kafkaResponse) {

    /** Creates an exchange, and verifies that both libraries encode it to the same frames. */
    static Exchange of(Frames frames, CommonApi api, Object request, Draw draw) {
        int correlationId = draw.below(1_000_000);
        RequestHeader requestHeader = new RequestHeader(api.key(), api.version(), correlationId, draw.name());
        ResponseHeader responseHeader = new ResponseHeader(correlationId);
        Object response = api.response(draw);
        byte[] requestFrame = frames.encodeRequest(requestHeader, request);
        byte[] responseFrame = frames.encodeResponse(api.key(), api.version(), responseHeader, response);
        Exchange exchange = new Exchange(
                requestHeader,
                request,
                responseHeader,
                response,
                KafkaFrames.decodeRequest(ByteBuffer.wrap(requestFrame)),
                KafkaFrames.decodeResponse(ByteBuffer.wrap(responseFrame), api.key(), api.version()));
        if (!Arrays.equals(requestFrame, exchange.encodeRequestWithKafka())
                || !Arrays.equals(responseFrame, exchange.encodeResponseWithKafka())) {
            throw new IllegalStateException(api + ": kafka-clients encodes different bytes");
        }
        return exchange;
    }

    /** Verifies that both libraries decode the two frames to this exchange. */
    void verifyDecoding(Frames frames, ByteBuffer requestFrame, ByteBuffer responseFrame) {
        var decodedRequest = frames.decodeRequest(requestFrame.rewind());
        var decodedResponse = frames.decodeResponse(responseFrame.rewind(), apiKey(), version());
        requireEqual(requestHeader, decodedRequest.header());
        requireEqual(request, decodedRequest.body());
        requireEqual(responseHeader, decodedResponse.header());
        requireEqual(response, decodedResponse.body());
        requireEqual(kafkaRequest, KafkaFrames.decodeRequest(requestFrame.rewind()));
        requireEqual(kafkaResponse, KafkaFrames.decodeResponse(responseFrame.rewind(), apiKey(), version()));
    }

    private static void requireEqual(Object expected, Object actual) {
        if (!expected.equals(actual)) {
            throw new IllegalStateException("expected " + expected + ", but decoded " + actual);
        }
    }

    short apiKey() {
        return requestHeader.requestApiKey();
    }

    short version() {
        return requestHeader.requestApiVersion();
    }

    byte[] encodeRequest(Frames frames) {
        return frames.encodeRequest(requestHeader, request);
    }

    byte[] encodeResponse(Frames frames) {
        return frames.encodeResponse(apiKey(), version(), responseHeader, response);
    }

    byte[] encodeRequestWithKafka() {
        return KafkaFrames.encodeRequest(kafkaRequest);
    }

    byte[] encodeResponseWithKafka() {
        return KafkaFrames.encodeResponse(kafkaResponse, apiKey(), version());
    }
}
