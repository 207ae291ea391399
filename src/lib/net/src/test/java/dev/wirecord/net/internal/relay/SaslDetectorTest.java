package dev.wirecord.net.internal.relay;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.conversation.ApiKeys;
import dev.wirecord.conversation.KafkaError;
import dev.wirecord.frame.ResponseHeader;
import dev.wirecord.kafka.ApiVersionsResponseBuilder;
import dev.wirecord.kafka.ApiVersionsResponse_ApiVersionBuilder;
import dev.wirecord.kafka.MetadataResponseBuilder;
import dev.wirecord.kafka.SaslHandshakeResponseBuilder;
import dev.wirecord.net.internal.Catalog;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests the lifetime of a probe's result, with a manual clock. */
class SaslDetectorTest implements SaslProbe.Broker {

    private static final ByteBuffer OFFER = frame(
            0,
            new ApiVersionsResponseBuilder()
                    .apiKeys(Stream.of(ApiKeys.METADATA, ApiKeys.SASL_HANDSHAKE, ApiKeys.UPDATE_FEATURES)
                            .map(key -> new ApiVersionsResponse_ApiVersionBuilder()
                                    .apiKey(key.shortValue())
                                    .maxVersion((short) 13)
                                    .build())
                            .toList())
                    .build());

    private static final List<ByteBuffer> WITHOUT_SASL = List.of(OFFER, OFFER, metadata(KafkaError.NONE));

    private final List<CompletableFuture<List<ByteBuffer>>> probes = new ArrayList<>();
    private Duration now = Duration.ZERO;
    private final SaslProbe probe = new SaslProbe(() -> now.toNanos());

    @Test
    void aProbeIsOnlyAHintAndNoConnectionWaitsForIt() {
        SaslDetector connection = connect();
        assertFalse(connection.isSaslProbablyDisabled());

        probes.get(0).complete(WITHOUT_SASL);

        assertTrue(connection.isSaslProbablyDisabled());
    }

    @Test
    void newConnectionsShareAProbeForTenSeconds() {
        connect();
        probes.get(0).complete(WITHOUT_SASL);

        now = Duration.ofSeconds(9);
        assertTrue(connect().isSaslProbablyDisabled());
        now = Duration.ofSeconds(10);
        assertFalse(connect().isSaslProbablyDisabled());
        assertEquals(2, probes.size());
    }

    @Test
    void aResultExpiresAfterOneMinuteOfAStall() {
        SaslDetector connection = connect();
        probes.get(0).complete(WITHOUT_SASL);

        now = Duration.ofHours(1);
        assertTrue(connection.isSaslProbablyDisabled());
        now = now.plusMinutes(1);
        assertFalse(connection.isSaslProbablyDisabled());
    }

    @Test
    void twoApiVersionsResponsesAreNoResultAndASaslListenerIsProbedHourly() {
        SaslDetector connection = connect();
        probes.get(0).complete(List.of(OFFER, OFFER));
        assertFalse(connection.isSaslProbablyDisabled());

        now = Duration.ofMinutes(59);
        connect();
        assertEquals(1, probes.size());
        now = Duration.ofHours(1);
        connect();
        assertEquals(2, probes.size());
    }

    @Test
    void anAcceptedHandshakeRevokesTheResultForAllConnections() {
        SaslDetector idle = connect();
        probes.get(0).complete(WITHOUT_SASL);

        handshake(KafkaError.ILLEGAL_SASL_STATE);
        assertTrue(idle.isSaslProbablyDisabled());
        handshake(KafkaError.NONE);
        assertFalse(idle.isSaslProbablyDisabled());
    }

    @Test
    void aResponseToTheClientIsNoResultOfAProbe() {
        assertFalse(exchange(ApiKeys.PRODUCE, 12, ByteBuffer.allocate(8)).isSaslProbablyDisabled());
    }

    @Test
    void anErrorResponseToTheProbeIsNoResult() {
        SaslDetector connection = connect();
        probes.get(0).complete(List.of(OFFER, OFFER, metadata(KafkaError.SASL_AUTHENTICATION_FAILED)));

        assertFalse(connection.isSaslProbablyDisabled());
    }

    private SaslDetector connect() {
        SaslDetector connection = new SaslDetector();
        connection.onRequest(ApiKeys.API_VERSIONS, 0);
        assertTrue(connection.onResponse(() -> OFFER));
        connection.probe(probe, this);
        return connection;
    }

    private SaslDetector exchange(int apiKey, int version, ByteBuffer response) {
        SaslDetector connection = connect();
        connection.onRequest(apiKey, version);
        assertFalse(connection.onResponse(() -> response));
        return connection;
    }

    private void handshake(KafkaError error) {
        exchange(
                ApiKeys.SASL_HANDSHAKE,
                1,
                frame(
                        1,
                        new SaslHandshakeResponseBuilder()
                                .errorCode(error.code())
                                .build()));
    }

    private static ByteBuffer metadata(KafkaError error) {
        return frame(13, new MetadataResponseBuilder().errorCode(error.code()).build());
    }

    private static ByteBuffer frame(int version, Object body) {
        return ByteBuffer.wrap(Catalog.FRAMES.encodeResponse(
                Catalog.REGISTRY.codec(body.getClass()).apiKey(), version, new ResponseHeader(0), body));
    }

    @Override
    public String address() {
        return "broker:9092";
    }

    @Override
    public void onClose(Runnable action) {}

    @Override
    public CompletionStage<List<ByteBuffer>> sendSeparately(List<ByteBuffer> requests, Duration timeout) {
        CompletableFuture<List<ByteBuffer>> responses = new CompletableFuture<>();
        probes.add(responses);
        return responses;
    }
}
