package dev.wirecord.conversation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.error.MalformedMessageException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** Frames as clients and brokers send them, written by hand from Kafka's protocol guide. */
class ConversationTest {

    private static final int METADATA = 3;
    private static final int SASL_HANDSHAKE = 17;

    private final Conversation conversation = new Conversation();

    @Test
    void answersBelongToTheRequestsWithTheirNumbers() {
        Exchange first = conversation.request(request(METADATA, 12, 7, ""));
        Exchange second = conversation.request(request(9999, 3, 8, "ff"));

        assertEquals(new RequestId(METADATA, 12, 7), first.id());
        assertEquals(new RequestId(9999, 3, 8), second.id());
        assertSame(second, conversation.response(response(8, "")));
        assertSame(first, conversation.response(response(7, "")));
        assertThrows(MalformedMessageException.class, () -> conversation.response(response(9, "")));
    }

    @Test
    void answersLeaveInTheOrderOfTheRequests() {
        Exchange first = conversation.request(request(METADATA, 12, 7, ""));
        Exchange second = conversation.request(request(METADATA, 12, 8, ""));
        Exchange third = conversation.request(request(METADATA, 12, 9, ""));

        assertEquals(List.of(), conversation.answer(second, response(8, "")));
        assertEquals(List.of(response(7, ""), response(8, "")), conversation.answer(first, response(7, "")));
        assertEquals(1, conversation.pending());
        assertEquals(List.of(response(9, "")), conversation.answer(third, response(9, "")));
        assertThrows(IllegalArgumentException.class, () -> conversation.answer(third, response(9, "")));
    }

    @Test
    void anExchangeIsIndependentOfTheCallersPositionLimitAndByteOrder() {
        List<Consumer<ByteBuffer>> changes = List.of(
                buffer -> buffer.position(buffer.limit()),
                buffer -> buffer.limit(5),
                ByteBuffer::clear,
                buffer -> buffer.order(ByteOrder.BIG_ENDIAN));
        for (Consumer<ByteBuffer> change : changes) {
            ByteBuffer request = embedded(request(METADATA, 12, 7, ""));
            ByteBuffer streamed = embedded(response(7, ""));
            ByteBuffer queued = embedded(response(8, ""));

            Exchange first = conversation.request(request);
            assertEquals(request(METADATA, 12, 7, ""), request);
            assertEquals(ByteOrder.LITTLE_ENDIAN, request.order());
            change.accept(request);
            Exchange second = conversation.request(request(METADATA, 12, 8, ""));
            conversation.answer(conversation.response(queued), queued);
            change.accept(queued);
            List<ByteBuffer> ready = conversation.passed(first, Optional.of(streamed));
            change.accept(streamed);
            assertEquals(List.of(response(8, "")), ready);
            ready.forEach(change);
            change.accept(first.frame());

            assertEquals(request(METADATA, 12, 7, ""), first.frame());
            assertEquals(Optional.of(response(7, "")), first.answer());
            assertEquals(Optional.of(response(8, "")), second.answer());
            assertEquals(10, first.frame().getInt());
            assertEquals(4, first.answer().orElseThrow().getInt());
        }
    }

    @Test
    void framesAreNotCopied() {
        ByteBuffer request = request(METADATA, 12, 7, "");
        ByteBuffer response = response(7, "");
        Exchange exchange = conversation.request(request);
        conversation.answer(exchange, response);

        request.put(0, (byte) 1);
        response.put(0, (byte) 2);

        assertEquals(1, exchange.frame().get(0));
        assertEquals(2, exchange.answer().orElseThrow().get(0));
    }

    /** Copies a frame into the middle of a direct, little-endian buffer. */
    private static ByteBuffer embedded(ByteBuffer frame) {
        return ByteBuffer.allocateDirect(64)
                .position(3)
                .put(frame)
                .flip()
                .position(3)
                .order(ByteOrder.LITTLE_ENDIAN);
    }

    @Test
    void anAnswerCanPassWhileItArrivesWhenItIsTheNext() {
        Exchange first = conversation.request(request(METADATA, 12, 7, ""));
        Exchange second = conversation.request(request(METADATA, 12, 8, ""));

        assertTrue(conversation.isNext(first));
        assertThrows(IllegalArgumentException.class, () -> conversation.passed(second, Optional.empty()));
        assertEquals(List.of(), conversation.answer(second, response(8, "")));
        assertEquals(List.of(response(8, "")), conversation.passed(first, Optional.empty()));
        assertEquals(Optional.empty(), first.answer());
        assertTrue(first.latency().isPresent());
        assertEquals(0, conversation.pending());
    }

    @Test
    void aProduceRequestWithoutAcksHasNoAnswer() {
        // Version 2: acks follow the header. Version 3: after a transactional id, here null. Version 9: both compact.
        assertFalse(conversation.request(request(0, 2, 1, "0000")).expectsResponse());
        assertFalse(conversation.request(request(0, 3, 2, "ffff 0000")).expectsResponse());
        assertFalse(conversation.request(request(0, 9, 3, "00 00 0000")).expectsResponse());
        assertFalse(conversation.request(request(0, 9, 4, "00 03 7478 0000")).expectsResponse());
        assertEquals(0, conversation.pending());

        assertTrue(conversation.request(request(0, 2, 5, "ffff")).expectsResponse());
        assertTrue(conversation.request(request(0, 13, 6, "00 00 0001")).expectsResponse());
        assertEquals(2, conversation.pending());
    }

    @Test
    void tokensFollowTheFirstHandshakeWithoutAHeader() {
        handshake("0005 504c41494e"); // PLAIN
        ByteBuffer token = frame("00 75 00 70617373"); // user u, password pass
        Exchange exchange = conversation.request(token);

        assertTrue(exchange.isToken());
        assertSame(exchange, conversation.response(frame("")));
        assertEquals(List.of(frame("")), conversation.answer(exchange, frame("")));
        assertFalse(conversation.request(request(METADATA, 1, 2, "")).isToken());
    }

    @Test
    void tokensOfOtherMechanismsEndWithTheNextRequest() {
        handshake("000d 534352414d2d5348412d323536"); // SCRAM-SHA-256
        for (String token : List.of("6e2c2c6e3d75736572", "633d626977732c")) { // n,,n=user and c=biws,
            Exchange exchange = conversation.request(frame(token));
            assertTrue(exchange.isToken());
            conversation.answer(conversation.response(frame("723d")), frame("723d"));
        }
        assertFalse(conversation.request(request(METADATA, 1, 2, "")).isToken());
    }

    @Test
    void aLateHandshakeResponseDoesNotExpectThePipelinedTokenAgain() {
        conversation.request(request(SASL_HANDSHAKE, 0, 1, "0005 504c41494e"));
        assertTrue(conversation.request(frame("00 75 00 70")).isToken());
        conversation.response(response(1, "0000 00000000"));

        assertFalse(conversation.request(request(METADATA, 1, 2, "")).isToken());
    }

    @Test
    void anyFrameIsATokenAfterAServerAcceptsPlain() {
        Exchange handshake = conversation.request(request(SASL_HANDSHAKE, 0, 1, "0005 504c41494e"));
        conversation.answer(handshake, response(1, "0000 00000000"));

        assertTrue(conversation.request(request(METADATA, 1, 2, "")).isToken());
    }

    /** A listener without SASL rejects the handshake and executes the request, so a gateway must still see its API key. */
    @Test
    void aRequestPipelinedAfterAHandshakeIsDispatchedButMasked() {
        conversation.request(request(SASL_HANDSHAKE, 0, 1, "0005 504c41494e"));
        Exchange exchange = conversation.request(request(METADATA, 1, 2, ""));

        assertEquals(new RequestId(METADATA, 1, 2), exchange.id());
        assertEquals(frame("2a".repeat(10)), new Redactor(CodecRegistry.of()).request(exchange));
    }

    @Test
    void aRequestAfterARejectedHandshakeIsNotMasked() {
        Exchange handshake = conversation.request(request(SASL_HANDSHAKE, 0, 1, "0005 504c41494e"));
        conversation.answer(handshake, response(1, "0022 00000000"));
        Exchange exchange = conversation.request(request(METADATA, 1, 2, ""));

        assertEquals(exchange.frame(), new Redactor(CodecRegistry.of()).request(exchange));
    }

    @Test
    void aFrameThatIsTooShortIsNoRequest() {
        assertThrows(MalformedMessageException.class, () -> conversation.request(frame("0003")));
    }

    private void handshake(String mechanism) {
        Exchange handshake = conversation.request(request(SASL_HANDSHAKE, 0, 1, mechanism));
        ByteBuffer accepted = response(1, "0000 00000000");
        assertSame(handshake, conversation.response(accepted));
        conversation.answer(handshake, accepted);
    }

    /** A request of a client without a name; its body is hex. */
    private static ByteBuffer request(int apiKey, int version, int correlationId, String body) {
        return frame(String.format("%04x %04x %08x ffff %s", apiKey, version, correlationId, body));
    }

    private static ByteBuffer response(int correlationId, String body) {
        return frame(String.format("%08x %s", correlationId, body));
    }

    private static ByteBuffer frame(String hex) {
        byte[] content = HexFormat.of().parseHex(hex.replace(" ", ""));
        return ByteBuffer.allocate(4 + content.length)
                .putInt(content.length)
                .put(content)
                .flip();
    }
}
