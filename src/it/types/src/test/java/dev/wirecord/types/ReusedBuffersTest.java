package dev.wirecord.types;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.wirecord.annotation.KafkaField;
import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.MessageType;
import dev.wirecord.codec.MessageCodec;
import dev.wirecord.error.InvalidValueException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Encoding to {@code byte[]} reuses buffers, which callers must never notice. */
class ReusedBuffersTest {

    @KafkaMessage(type = MessageType.DATA, versions = "0")
    @SuppressWarnings("ArrayRecordComponent") // Blobs are never compared.
    record Blob(int id, byte[] content) {}

    @KafkaMessage(type = MessageType.DATA, versions = "0")
    record Envelope(int id, List<Enclosure> enclosures) {}

    record Enclosure(
            @KafkaField(adapter = BlobAdapter.class) Blob blob) {}

    static final class BlobAdapter {
        private BlobAdapter() {}

        static byte[] toWire(Blob blob) {
            return BLOBS.encodeWithVersion(blob, 0);
        }

        static Blob fromWire(byte[] bytes) {
            return BLOBS.decodeWithVersion(bytes);
        }
    }

    private static final MessageCodec<Blob> BLOBS = Codecs.codec(Blob.class);

    @Test
    void anAdapterCanEncodeWhileItsMessageIsEncoded() {
        Envelope envelope = new Envelope(7, List.of(new Enclosure(new Blob(9, new byte[] {5}))));

        assertEquals(
                "00000007 00000001 0000000b 0000 00000009 00000001 05".replace(" ", ""), Codecs.encode(envelope, 0));
    }

    @Test
    void threadsKeepTheirResultsThroughFailuresAndLargeMessages() throws Exception {
        // More threads than the pool has slots.
        ExecutorService threads = Executors.newFixedThreadPool(200);
        try {
            List<Callable<Object>> tasks = IntStream.range(0, 200)
                    .mapToObj(id -> Executors.callable(() -> encodeMany(id)))
                    .toList();
            for (Future<Object> result : threads.invokeAll(tasks, 2, TimeUnit.MINUTES)) {
                result.get();
            }
        } finally {
            threads.shutdownNow();
        }
    }

    private static void encodeMany(int id) {
        Random random = new Random(id);
        for (int i = 0; i < 100; i++) {
            byte[] content = new byte[random.nextInt(70_000)];
            Arrays.fill(content, (byte) id);
            byte[] encoded = BLOBS.at(0).encode(new Blob(id, content));
            if (i % 20 == 0) {
                assertThrows(InvalidValueException.class, () -> BLOBS.encodeWithVersion(new Blob(-1, null), 0));
            }

            assertEquals(
                    ByteBuffer.allocate(8 + content.length)
                            .putInt(id)
                            .putInt(content.length)
                            .put(content)
                            .flip(),
                    ByteBuffer.wrap(encoded));
        }
    }
}
