package dev.wirecord.frame;

import static dev.wirecord.Hex.assertHex;
import static dev.wirecord.Hex.bytesOf;
import static dev.wirecord.Hex.hex;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.codec.PingRequest;
import dev.wirecord.codec.PingRequestCodec;
import dev.wirecord.conversation.Conversation;
import dev.wirecord.conversation.Exchange;
import dev.wirecord.conversation.Redactor;
import dev.wirecord.error.MalformedMessageException;
import dev.wirecord.io.ReadLimits;
import dev.wirecord.io.ReadProfile;
import dev.wirecord.support.Allocation;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What is copied from direct and read-only frames, with and without {@link Frames#withViews}. */
class FrameViewsTest {

    private static final int LARGE = 1_000_000;
    private static final int HEADER_COST = 4096;

    /** Key 1000, version 2, correlation id 7, client id "ab", and tag 5 with the value 0a0b. */
    private static final String HEADER = "03e8 0002 00000007 0002 6162 01 05 02 0a0b";

    private static final String BODY = "03 6869 00000009 00";

    private final CodecRegistry registry = CodecRegistry.of(new PingRequestCodec());
    private final Frames frames = new Frames(registry);

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void viewsShareTheBuffer(boolean direct) {
        ByteBuffer memory = frame(direct, hex(HEADER, BODY));
        RequestFrame<?> request = frames.withViews().decodeRequest(memory.asReadOnlyBuffer());
        RequestHeader header = frames.withViews().decodeRequestHeader(memory.asReadOnlyBuffer());
        RequestFrame<?> copy = frames.copy(request);

        overwrite(memory);

        assertHex("ffff", bytesOf(tag(request.header())));
        assertHex("ffff", bytesOf(tag(header)));
        assertHex("0a0b", bytesOf(tag(copy.header())));
        assertEquals("ab", request.header().clientId());
        assertEquals(new PingRequest("hi", 9), request.body());
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void copyingRemainsTheDefault(boolean direct) {
        ByteBuffer memory = frame(direct, hex(HEADER, BODY));
        RequestFrame<?> request = frames.decodeRequest(memory.asReadOnlyBuffer());
        RequestHeader header = frames.decodeRequestHeader(memory.asReadOnlyBuffer());

        overwrite(memory);

        assertHex("0a0b", bytesOf(tag(request.header())));
        assertHex("0a0b", bytesOf(tag(header)));
    }

    @Test
    void viewsAreReadOnlyAndIndependentOfPositionLimitAndOrder() {
        ByteBuffer buffer = frame(true, hex(HEADER, BODY)).order(ByteOrder.LITTLE_ENDIAN);

        RequestFrame<?> request = frames.withViews().decodeRequest(buffer);

        assertFalse(buffer.hasRemaining());
        buffer.limit(0);
        assertEquals(0x0a0b, tag(request.header()).getShort());
        assertTrue(tag(request.header()).isReadOnly());
    }

    @Test
    void withViewsKeepsProfileAndLimits() {
        ByteBuffer trailingByte = frame(true, hex(HEADER, BODY, "00"));
        Frames lenient = new Frames(registry, ReadProfile.KAFKA, ReadLimits.DEFAULT);
        Frames limited = new Frames(registry, ReadProfile.KAFKA, ReadLimits.DEFAULT.withMaxTaggedFields(0));

        assertThrows(MalformedMessageException.class, () -> frames.withViews().decodeRequest(trailingByte));
        assertThrows(MalformedMessageException.class, () -> limited.withViews().decodeRequest(trailingByte));
        assertEquals(
                new PingRequest("hi", 9),
                lenient.withViews().decodeRequest(trailingByte).body());
    }

    @Test
    void truncatedHeadersFailAsOnTheHeap() {
        byte[] header = hex(HEADER);
        for (int length = 0; length < header.length; length++) {
            byte[] truncated = Arrays.copyOf(header, length);

            assertEquals(headerError(frame(false, truncated)), headerError(frame(true, truncated)));
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void readingAHeaderDoesNotCopyTheBody(boolean direct) {
        ByteBuffer ping = largeFrame(direct, HEADER);
        ByteBuffer produce = largeFrame(direct, "0000 0009 00000007 0002 6162 00", "00 0000");
        ByteBuffer handshake = largeFrame(direct, "0011 0000 00000007 0002 6162", "0005 504c41494e");
        Exchange exchange = new Conversation().request(ping);
        Redactor redactor = new Redactor(registry);

        Allocation.assertBelow(HEADER_COST, () -> frames.decodeRequestHeader(ping));
        Allocation.assertBelow(
                HEADER_COST,
                () -> assertFalse(new Conversation().request(produce).expectsResponse()));
        Allocation.assertBelow(HEADER_COST, () -> new Conversation().request(handshake));
        Allocation.assertBelow(HEADER_COST, () -> redactor.request(exchange));
    }

    private String headerError(ByteBuffer frame) {
        return assertThrows(MalformedMessageException.class, () -> frames.decodeRequestHeader(frame))
                .toString();
    }

    private static ByteBuffer tag(RequestHeader header) {
        return header.taggedFields().iterator().next().data();
    }

    private static void overwrite(ByteBuffer memory) {
        while (memory.hasRemaining()) {
            memory.put((byte) 0xff);
        }
    }

    private static ByteBuffer largeFrame(boolean direct, String... start) {
        return frame(direct, Arrays.copyOf(hex(start), LARGE)).asReadOnlyBuffer();
    }

    /** Returns a frame that does not begin at index 0. */
    private static ByteBuffer frame(boolean direct, byte[] contents) {
        int capacity = 3 + Integer.BYTES + contents.length;
        ByteBuffer memory = direct ? ByteBuffer.allocateDirect(capacity) : ByteBuffer.allocate(capacity);
        return memory.position(3).putInt(contents.length).put(contents).position(3);
    }
}
