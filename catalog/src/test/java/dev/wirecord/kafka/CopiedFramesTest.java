package dev.wirecord.kafka;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import dev.wirecord.codec.Api;
import dev.wirecord.codec.CodecEntry;
import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.codec.VersionedCodec;
import dev.wirecord.explain.SmallestMessage;
import dev.wirecord.frame.Frames;
import dev.wirecord.frame.RequestFrame;
import dev.wirecord.frame.RequestHeader;
import dev.wirecord.frame.ResponseFrame;
import dev.wirecord.io.ByteReader;
import dev.wirecord.io.ReadLimits;
import dev.wirecord.io.ReadProfile;
import dev.wirecord.type.TaggedField;
import dev.wirecord.type.TaggedFields;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A decoded message shares memory with its buffer only on request, and a copy of it never does. */
class CopiedFramesTest {

    private static final byte OTHER = 0x55;

    private final CodecRegistry registry = CodecRegistry.of(new KafkaCodecs());
    private final Frames frames = new Frames(registry).withViews();

    /** Bytes as a ByteBuffer, and tagged fields in header and body. */
    private RequestFrame<?> decoded(ByteBuffer buffer) {
        return decoded(frames, buffer);
    }

    private RequestFrame<?> decoded(Frames reader, ByteBuffer buffer) {
        TaggedFields unknown = TaggedFields.of(List.of(TaggedField.of(99, (byte) 1, (byte) 2)));
        RequestHeader header = new RequestHeader((short) 36, (short) 2, 1, "me", unknown);
        SaslAuthenticateRequest request = new SaslAuthenticateRequestBuilder()
                .authBytes(ByteBuffer.wrap(new byte[] {3, 4, 5}))
                .unknownTaggedFields(unknown)
                .build();
        buffer.put(frames.encodeRequest(header, request)).flip();
        return reader.decodeRequest(buffer);
    }

    @Test
    void viewsShareAHeapBuffer() {
        ByteBuffer buffer = ByteBuffer.allocate(100);
        RequestFrame<?> frame = decoded(buffer);
        RequestFrame<?> copy = frames.copy(frame);
        assertEquals(frame, copy);

        Arrays.fill(buffer.array(), OTHER);

        assertNotEquals(frame, copy);
        SaslAuthenticateRequest changed = (SaslAuthenticateRequest) frame.body();
        assertEquals(ByteBuffer.wrap(new byte[] {OTHER, OTHER, OTHER}), changed.authBytes());
        assertEquals(decoded(ByteBuffer.allocate(100)), copy);
    }

    @ParameterizedTest
    @CsvSource({"STRICT, false", "STRICT, true", "KAFKA, false", "KAFKA, true"})
    void aFrameOutlivesItsBuffer(ReadProfile profile, boolean isDirect) {
        ByteBuffer buffer = isDirect ? ByteBuffer.allocateDirect(100) : ByteBuffer.allocate(100);
        Frames copying = new Frames(registry, profile, ReadLimits.DEFAULT);
        RequestFrame<?> frame = decoded(copying, buffer);
        RequestHeader header = copying.decodeRequestHeader(buffer.rewind());

        overwrite(buffer);

        assertEquals(decoded(ByteBuffer.allocate(100)), frame);
        assertEquals(frame.header(), header);
    }

    @Test
    void aBodyOutlivesItsHeapBuffer() {
        // The codec of the response has the path for small bodies.
        assertOutlivesItsBuffer(
                registry.codec(HeartbeatResponse.class).at(4),
                new HeartbeatResponseBuilder()
                        .unknownTaggedFields(TaggedFields.of(TaggedField.of(99, (byte) 1, (byte) 2)))
                        .build());
        VersionedCodec<ProduceRequest> produce =
                registry.codec(ProduceRequest.class).at(9);
        assertOutlivesItsBuffer(
                produce, produce.decode(SmallestMessage.body(produce.codec().schema(), 9)));
    }

    private static <T> void assertOutlivesItsBuffer(VersionedCodec<T> codec, T message) {
        ByteBuffer buffer = ByteBuffer.wrap(codec.codec().encodeWithVersion(message, codec.version()));
        List<T> decoded = List.of(
                codec.codec().decodeWithVersion(buffer),
                codec.decode(buffer.position(Short.BYTES)),
                codec.read(ByteReader.of(buffer.position(Short.BYTES))),
                codec.read(ByteReader.of(buffer, ReadProfile.KAFKA, ReadLimits.DEFAULT)));

        overwrite(buffer);

        assertEquals(List.of(message, message, message, message), decoded);
    }

    private static void overwrite(ByteBuffer buffer) {
        buffer.clear();
        while (buffer.hasRemaining()) {
            buffer.put(OTHER);
        }
    }

    @TestFactory
    Stream<DynamicTest> copiesOfAllMessagesStayWhatTheyWere() {
        return registry.apis().stream()
                .filter(api -> !versions(api).isEmpty())
                .map(api -> dynamicTest(
                        api.name(),
                        () -> versions(api).forEach(version -> {
                            requestStays(api.apiKey(), version);
                            responseStays(api.apiKey(), version);
                        })));
    }

    private static List<Integer> versions(Api api) {
        CodecEntry request = api.request().orElseThrow();
        return IntStream.rangeClosed(
                        request.versions().lowest(), request.versions().highest())
                .boxed()
                .toList();
    }

    private void requestStays(int apiKey, int version) {
        byte[] bytes = SmallestMessage.request(registry, apiKey, version);
        byte[] buffer = bytes.clone();
        RequestFrame<?> copy = frames.copy(frames.decodeRequest(ByteBuffer.wrap(buffer)));
        Arrays.fill(buffer, OTHER);

        assertArrayEquals(bytes, frames.encodeRequest(copy.header(), copy.body()));
    }

    private void responseStays(int apiKey, int version) {
        byte[] bytes = SmallestMessage.response(registry, apiKey, version);
        byte[] buffer = bytes.clone();
        ResponseFrame<?> copy = frames.copy(frames.decodeResponse(ByteBuffer.wrap(buffer), apiKey, version));
        Arrays.fill(buffer, OTHER);

        assertArrayEquals(bytes, frames.encodeResponse(apiKey, version, copy.header(), copy.body()));
    }

    @Test
    void recordsOfAMessageWithoutAFrameAreCopied() {
        VersionedCodec<ProduceRequest> codec =
                registry.codec(ProduceRequest.class).at(9);
        byte[] bytes = SmallestMessage.body(codec.codec().schema(), 9);
        byte[] buffer = bytes.clone();
        ProduceRequest shared = codec.decode(buffer);
        ProduceRequest copy = codec.copy(shared);
        Arrays.fill(buffer, OTHER);

        assertTrue(copy.topicData().get(0).partitionData().get(0).records().sizeInBytes() > 0);
        assertArrayEquals(bytes, codec.encode(copy));
        assertNotEquals(shared, copy);
    }
}
