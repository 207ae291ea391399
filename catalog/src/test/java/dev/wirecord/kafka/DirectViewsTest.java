package dev.wirecord.kafka;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.codec.MessageCodec;
import dev.wirecord.error.MalformedMessageException;
import dev.wirecord.frame.Frames;
import dev.wirecord.frame.RequestFrame;
import dev.wirecord.frame.RequestHeader;
import dev.wirecord.frame.ResponseFrame;
import dev.wirecord.frame.ResponseHeader;
import dev.wirecord.io.ByteReader;
import dev.wirecord.io.ReadLimits;
import dev.wirecord.io.ReadProfile;
import dev.wirecord.oracle.bridge.RecordMessage;
import dev.wirecord.oracle.draw.RandomValues;
import dev.wirecord.record.Records;
import dev.wirecord.schema.MessageType;
import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.ObjIntConsumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Decoding in place gives the same values and errors as decoding a copy, for every message and version. */
class DirectViewsTest {

    private static final int INSTANCES = 3;
    private static final int CORRUPTIONS = 8;
    private static final int MAX_TRUNCATIONS = 15;
    private static final int PADDING = 24;
    private static final int RECORD_BYTES = 1_000_000;

    private final Frames copying = new Frames(CodecRegistry.of(new KafkaCodecs()));
    private final Frames views = copying.withViews();

    @Test
    @Tag("slow")
    void bodiesHaveTheSameValues() {
        forEachVersion((codec, version) -> {
            for (int seed = 0; seed < INSTANCES; seed++) {
                assertTrue(compareBodies(codec, version, draw(codec, version, seed), ReadProfile.STRICT));
            }
        });
    }

    @Test
    @Tag("slow")
    void truncatedBodiesHaveTheSameErrors() {
        forEachVersion((codec, version) -> {
            byte[] body = draw(codec, version, 0);
            for (int length = 0; length < body.length; length += 1 + body.length / MAX_TRUNCATIONS) {
                assertFalse(compareBodies(codec, version, Arrays.copyOf(body, length), ReadProfile.STRICT));
            }
        });
    }

    @Test
    @Tag("slow")
    void corruptBodiesHaveTheSameValuesOrErrors() {
        AtomicInteger rejected = new AtomicInteger();
        forEachVersion((codec, version) -> {
            byte[] body = draw(codec, version, 1);
            Random random = new Random(version);
            for (int i = 0; body.length > 0 && i < CORRUPTIONS; i++) {
                byte[] corrupt = body.clone();
                corrupt[random.nextInt(corrupt.length)] = (byte) random.nextInt(256);
                rejected.addAndGet(compareBodies(codec, version, corrupt, ReadProfile.STRICT) ? 0 : 1);
                compareBodies(codec, version, corrupt, ReadProfile.KAFKA);
            }
        });

        assertTrue(rejected.get() > 1000, () -> "only " + rejected + " bodies were rejected");
    }

    @Test
    @Tag("slow")
    void framesHaveTheSameValuesAndErrors() {
        forEachVersion((codec, version) -> {
            if (codec.type() == MessageType.REQUEST || codec.type() == MessageType.RESPONSE) {
                Object body = codec.at(version).decode(draw(codec, version, 2));
                byte[] frame = codec.type() == MessageType.REQUEST
                        ? copying.encodeRequest(new RequestHeader(codec.apiKey(), version, 7, "client"), body)
                        : copying.encodeResponse(codec.apiKey(), version, new ResponseHeader(7), body);
                byte[] truncated = Arrays.copyOf(frame, frame.length - 1);
                ByteBuffer.wrap(truncated).putInt(truncated.length - Integer.BYTES);

                assertTrue(compareFrames(codec, version, frame));
                compareFrames(codec, version, truncated);
            }
        });
    }

    @Test
    void produceIsDecodedAndGatheredWithoutCopyingRecords() {
        var partition = new ProduceRequest_PartitionProduceDataBuilder().records(Records.of(new byte[RECORD_BYTES]));
        var topic = new ProduceRequest_TopicProduceDataBuilder().name("t").partitionData(List.of(partition.build()));
        ProduceRequest request =
                new ProduceRequestBuilder().topicData(List.of(topic.build())).build();

        assertForwardedInPlace(copying.encodeRequest(new RequestHeader(0, 12, 7, "c"), request), this::forwardRequest);
    }

    @Test
    void fetchIsDecodedAndGatheredWithoutCopyingRecords() {
        var partition = new FetchResponse_PartitionDataBuilder().records(Records.of(new byte[RECORD_BYTES]));
        var topic = new FetchResponse_FetchableTopicResponseBuilder().partitions(List.of(partition.build()));
        FetchResponse response =
                new FetchResponseBuilder().responses(List.of(topic.build())).build();

        assertForwardedInPlace(copying.encodeResponse(1, 17, new ResponseHeader(7), response), frame -> {
            ResponseFrame<?> decoded = views.decodeResponse(frame, 1, 17);
            return views.gatherResponse(1, 17, decoded.header(), decoded.body());
        });
    }

    @Test
    void bytesAreDecodedAndGatheredWithoutCopying() {
        var request = new SaslAuthenticateRequestBuilder().authBytes(ByteBuffer.allocate(RECORD_BYTES));

        assertForwardedInPlace(
                copying.encodeRequest(new RequestHeader(36, 2, 7, "c"), request.build()), this::forwardRequest);
    }

    private ByteBuffer[] forwardRequest(ByteBuffer frame) {
        RequestFrame<?> decoded = views.decodeRequest(frame);
        return views.gatherRequest(decoded.header(), decoded.body());
    }

    private static void assertForwardedInPlace(byte[] frame, Function<ByteBuffer, ByteBuffer[]> forward) {
        ByteBuffer direct = direct(frame);
        var unusedWarmUp = forward.apply(direct.duplicate());
        var threads = (com.sun.management.ThreadMXBean) ManagementFactory.getThreadMXBean();
        long before = threads.getCurrentThreadAllocatedBytes();
        ByteBuffer[] parts = forward.apply(direct.duplicate());
        long allocated = threads.getCurrentThreadAllocatedBytes() - before;

        assertTrue(allocated < RECORD_BYTES / 10, () -> allocated + " bytes were allocated");
        assertTrue(parts[1].isDirect());
        assertEquals(RECORD_BYTES, parts[1].remaining());
        ByteBuffer joined = ByteBuffer.allocate(frame.length);
        List.of(parts).forEach(joined::put);
        assertArrayEquals(frame, joined.array());
    }

    /** Returns whether the body is valid. */
    private static boolean compareBodies(MessageCodec<?> codec, int version, byte[] body, ReadProfile profile) {
        Function<ByteReader, Object> read = in -> List.of(codec.read(in, version), in.offset());
        Function<ByteBuffer, Object> fromCopy =
                buffer -> read.apply(ByteReader.of(buffer, profile, ReadLimits.DEFAULT));
        // A view copies a small buffer, so the body is also read as a part of a large one.
        ByteBuffer large =
                ByteBuffer.wrap(Arrays.copyOf(body, body.length + 1024)).asReadOnlyBuffer();
        assertEquals(
                Outcome.of(fromCopy, ByteBuffer.wrap(body)),
                Outcome.of(
                        buffer -> read.apply(ByteReader.viewOf(buffer, profile, ReadLimits.DEFAULT)
                                .between(0, body.length)),
                        large));
        return compare(body, fromCopy, buffer -> read.apply(ByteReader.viewOf(buffer, profile, ReadLimits.DEFAULT)));
    }

    private boolean compareFrames(MessageCodec<?> codec, int version, byte[] frame) {
        if (codec.type() == MessageType.REQUEST) {
            return compare(frame, copying::decodeRequest, views::decodeRequest);
        }
        return compare(
                frame,
                buffer -> copying.decodeResponse(buffer, codec.apiKey(), version),
                buffer -> views.decodeResponse(buffer, codec.apiKey(), version));
    }

    private static boolean compare(
            byte[] bytes, Function<ByteBuffer, Object> fromCopy, Function<ByteBuffer, Object> inPlace) {
        Outcome expected = Outcome.of(fromCopy, readOnly(bytes));
        assertEquals(expected, Outcome.of(inPlace, readOnly(bytes)));
        assertEquals(expected, Outcome.of(inPlace, direct(bytes)));
        return expected.valid();
    }

    private record Outcome(boolean valid, Object result, int position) {

        static Outcome of(Function<ByteBuffer, Object> decode, ByteBuffer buffer) {
            try {
                return new Outcome(true, decode.apply(buffer), buffer.position());
            } catch (MalformedMessageException e) {
                List<Object> error = List.of(e.toString(), e.offset(), e.remaining(), e.fieldPath());
                return new Outcome(false, error, buffer.position());
            }
        }
    }

    private static ByteBuffer direct(byte[] bytes) {
        return padded(ByteBuffer.allocateDirect(bytes.length + 2 * PADDING), bytes)
                .order(ByteOrder.LITTLE_ENDIAN);
    }

    private static ByteBuffer readOnly(byte[] bytes) {
        return padded(ByteBuffer.allocate(bytes.length + 2 * PADDING), bytes).asReadOnlyBuffer();
    }

    /** Surrounds the bytes with zeros, which a reader that ignores the limit would parse as more fields. */
    private static ByteBuffer padded(ByteBuffer memory, byte[] bytes) {
        return memory.put(PADDING, bytes).position(PADDING).limit(PADDING + bytes.length);
    }

    private static byte[] draw(MessageCodec<?> codec, int version, int seed) {
        Random random = new Random(seed * 1000L + version);
        return RecordMessage.of(codec).encode(new RandomValues(codec.schema()).draw(random, version), version);
    }

    private static void forEachVersion(ObjIntConsumer<MessageCodec<?>> check) {
        List<MessageCodec<?>> codecs = Comparison.codecs(new KafkaCodecs());
        assertFalse(codecs.isEmpty());
        for (MessageCodec<?> codec : codecs) {
            for (int version = codec.versions().lowest();
                    version <= codec.versions().highest();
                    version++) {
                check.accept(codec, version);
            }
        }
    }
}
