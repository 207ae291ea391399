package dev.wirecord.net;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.codec.ApiVersionRange;
import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.conversation.ApiKeys;
import dev.wirecord.conversation.KafkaError;
import dev.wirecord.error.MalformedMessageException;
import dev.wirecord.frame.Frames;
import dev.wirecord.frame.RequestHeader;
import dev.wirecord.frame.ResponseFrame;
import dev.wirecord.kafka.HeartbeatRequest;
import dev.wirecord.kafka.HeartbeatRequestBuilder;
import dev.wirecord.kafka.HeartbeatResponse;
import dev.wirecord.kafka.HeartbeatResponseBuilder;
import dev.wirecord.kafka.ProduceRequest;
import dev.wirecord.kafka.ProduceRequestBuilder;
import dev.wirecord.kafka.ProduceResponseBuilder;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Requests that are frames already. */
class EncodedRequestTest {

    private final Frames frames = new Frames(CodecRegistry.load());
    private final KafkaServer server = KafkaServer.start();
    private KafkaConnection broker;

    @BeforeEach
    void connect() {
        server.on(ProduceRequest.class).answer(request -> new ProduceResponseBuilder().build());
        server.on(HeartbeatRequest.class)
                .answer(request -> new HeartbeatResponseBuilder()
                        .errorCode((short) request.generationId())
                        .build());
        broker = KafkaConnection.open(server.address());
    }

    @AfterEach
    void close() {
        broker.close();
        server.close();
    }

    private ByteBuffer heartbeat(int correlationId, KafkaError wanted) {
        HeartbeatRequest request =
                new HeartbeatRequestBuilder().generationId(wanted.code()).build();
        return ByteBuffer.wrap(
                frames.encodeRequest(new RequestHeader(ApiKeys.HEARTBEAT, 2, correlationId, "me"), request));
    }

    @Test
    void theirNumbersAreTheCallers() {
        for (KafkaError wanted : List.of(KafkaError.NONE, KafkaError.UNKNOWN_MEMBER_ID)) {
            ByteBuffer request = heartbeat(77, wanted);
            ByteBuffer before = ByteBuffer.allocate(request.remaining()).put(request.duplicate());

            ByteBuffer answer = broker.sendFrame(request).join();

            ResponseFrame<?> response = frames.decodeResponse(answer, ApiKeys.HEARTBEAT, 2);
            assertEquals(77, response.header().correlationId());
            assertEquals(
                    wanted.code(),
                    assertInstanceOf(HeartbeatResponse.class, response.body()).errorCode());
            assertEquals(before.flip(), request);
        }
        assertEquals(
                2, server.exchanges().of(HeartbeatRequest.class).get(0).id().apiVersion());
    }

    @Test
    void someHaveNoAnswer() {
        ProduceRequest silent = new ProduceRequestBuilder().acks((short) 0).build();
        RequestHeader header = new RequestHeader(ApiKeys.PRODUCE, 9, 1, "me");
        assertNull(broker.sendFrame(ByteBuffer.wrap(frames.encodeRequest(header, silent)))
                .join());
    }

    @Test
    void whatIsNoFrameFailsAlone() {
        ByteBuffer cut = heartbeat(1, KafkaError.NONE);
        cut.limit(cut.limit() - 1);
        for (ByteBuffer wrong : List.of(cut, ByteBuffer.allocate(3))) {
            Throwable refusal = assertThrows(CompletionException.class, broker.sendFrame(wrong)::join)
                    .getCause();
            assertInstanceOf(MalformedMessageException.class, refusal);
        }
        assertEquals(
                0, broker.send(new HeartbeatRequestBuilder().build()).join().errorCode());
    }

    @Test
    void theVersionsAreTheBrokers() {
        assertTrue(
                broker.versions().contains(new ApiVersionRange(ApiKeys.HEARTBEAT, 0, 4)), broker.versions()::toString);
    }
}
