package dev.wirecord.net;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.codec.ApiVersionRange;
import dev.wirecord.conversation.ApiKeys;
import dev.wirecord.frame.RequestHeader;
import dev.wirecord.kafka.ApiVersionsResponseBuilder;
import dev.wirecord.kafka.HeartbeatRequest;
import dev.wirecord.kafka.HeartbeatRequestBuilder;
import dev.wirecord.kafka.HeartbeatResponse;
import dev.wirecord.kafka.HeartbeatResponseBuilder;
import dev.wirecord.kafka.ProduceRequestBuilder;
import dev.wirecord.kafka.SaslAuthenticateResponseBuilder;
import dev.wirecord.kafka.SaslHandshakeResponseBuilder;
import dev.wirecord.net.clients.Await;
import dev.wirecord.net.internal.Catalog;
import dev.wirecord.net.sasl.SaslLogin;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Session lifetimes (KIP-368) and timings that a real broker cannot be made to produce. */
class KafkaConnectionSessionTest {

    private static final HeartbeatRequest REQUEST =
            new HeartbeatRequestBuilder().groupId("orders").build();
    private static final HeartbeatResponse RESPONSE = new HeartbeatResponseBuilder().build();

    @ParameterizedTest
    @ValueSource(longs = {0, -1, 3_600_000, Long.MAX_VALUE / 1000, Long.MAX_VALUE})
    void pipelinesOnceTheLifetimeIsLongOrUnlimited(long lifetimeMs) throws Exception {
        try (StubBroker stub = StubBroker.start(peer -> {
                    authenticate(peer, peer.read(), 2);
                    authenticate(peer, peer.read(), lifetimeMs);
                    peer.answer(RESPONSE);
                    for (RequestHeader request : List.of(peer.read(), peer.read(), peer.read())) {
                        peer.answer(request, RESPONSE);
                    }
                });
                KafkaConnection connection = open(stub)) {
            Thread.sleep(5);
            assertEquals(RESPONSE, connection.send(REQUEST).join());
            Stream.generate(() -> connection.send(REQUEST))
                    .limit(3)
                    .toList()
                    .forEach(call -> assertEquals(RESPONSE, call.join()));
            stub.verify();
        }
    }

    @Test
    @Tag("slow")
    void aBacklogOfAcksZeroFramesIsReadWithinSessionsOfOneSecond() throws Exception {
        int count = 100;
        ByteBuffer frame = ByteBuffer.wrap(Catalog.FRAMES.encodeRequest(
                new RequestHeader(ApiKeys.PRODUCE, 12, 0, "test"),
                new ProduceRequestBuilder().acks((short) 0).build()));
        try (StubBroker stub = StubBroker.start(peer -> readSlowly(peer, count));
                KafkaConnection connection = open(stub)) {
            Stream.generate(() -> connection.sendFrame(frame))
                    .limit(count)
                    .toList()
                    .forEach(call -> assertNull(call.join()));
            stub.verify();
        }
    }

    /**
     * Takes 20 ms for each Produce request. The session ages by that time alone, so that a stalled test machine does not expire
     * it.
     */
    private static void readSlowly(StubBroker.Peer peer, int count) throws IOException, InterruptedException {
        long sessionAgeMs = 0;
        int produced = 0;
        while (produced < count) {
            RequestHeader request = peer.read();
            if (request.requestApiKey() == ApiKeys.SASL_HANDSHAKE) {
                authenticate(peer, request, 1000);
                sessionAgeMs = 0;
                continue;
            }
            assertTrue(sessionAgeMs < 1000, "the session has expired");
            if (request.requestApiKey() == ApiKeys.PRODUCE) {
                produced++;
                Thread.sleep(20);
                sessionAgeMs += 20;
            } else {
                peer.answer(request, new ApiVersionsResponseBuilder().build());
            }
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, Integer.MAX_VALUE})
    void closeReleasesAWriterThatWaitsForAResponseOrAThrottle(int throttleMs) throws Exception {
        try (StubBroker stub = StubBroker.start(peer -> {
            authenticate(peer, peer.read(), 20_000);
            peer.answer(
                    new HeartbeatResponseBuilder().throttleTimeMs(throttleMs).build());
            peer.waitForEnd();
        })) {
            List<CompletableFuture<HeartbeatResponse>> calls;
            try (KafkaConnection connection = open(stub)) {
                calls = Stream.generate(() -> connection.send(REQUEST)).limit(3).toList();
                calls.get(0).join();
            }
            assertInstanceOf(
                    IOException.class,
                    assertThrows(CompletionException.class, calls.get(2)::join).getCause());
            Await.until(
                    "the threads end",
                    () -> Thread.getAllStackTraces().keySet().stream()
                            .noneMatch(thread -> thread.getName().endsWith(stub.address())));
        }
    }

    private static void authenticate(StubBroker.Peer peer, RequestHeader handshake, long lifetimeMs)
            throws IOException {
        peer.answer(handshake, new SaslHandshakeResponseBuilder().build());
        peer.answer(new SaslAuthenticateResponseBuilder()
                .sessionLifetimeMs(lifetimeMs)
                .build());
    }

    private static KafkaConnection open(StubBroker stub) {
        return KafkaConnection.to(stub.address())
                .versions(List.of(
                        new ApiVersionRange(ApiKeys.HEARTBEAT, 4, 4),
                        new ApiVersionRange(ApiKeys.SASL_AUTHENTICATE, 2, 2)))
                .sasl(SaslLogin.plain("alice", "secret"))
                .open();
    }
}
