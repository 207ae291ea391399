package dev.wirecord.kafka.conversation;

import static java.nio.file.StandardOpenOption.CREATE_NEW;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.SPARSE;
import static java.nio.file.StandardOpenOption.WRITE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.conversation.KafkaError;
import dev.wirecord.entity.Entities;
import dev.wirecord.entity.PartialRejection;
import dev.wirecord.error.MalformedMessageException;
import dev.wirecord.kafka.KafkaCodecs;
import dev.wirecord.plan.MessagePlan;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A frame that claims more bytes than an int can count is malformed, also for the guards that skip most of its fields. */
class OverflowingSizesTest {

    private static final CodecRegistry REGISTRY = CodecRegistry.of(new KafkaCodecs());
    private static final int PARTITIONS = 96_000_000;

    /** A partition takes 24 bytes in version 6, and 28 in version 11, which also has a session id and epoch. */
    @ParameterizedTest
    @CsvSource({"6, '', 24", "11, 00000000 ffffffff, 28"})
    void aFetchWithTooManyPartitionsIsNotForwarded(short version, String session, long partitionBytes) {
        ByteBuffer frame = ByteBuffer.allocate(PARTITIONS + 100);
        frame.putInt(frame.capacity() - Integer.BYTES).putShort((short) 1).putShort(version);
        frame.put(hex("00000007 ffff")); // correlation id, no client id
        frame.put(hex("ffffffff 00000000 00000000 00000000 00" + session)); // replica, wait, sizes, isolation
        frame.put(hex("00000001 0001 61")).putInt(PARTITIONS).clear(); // one topic, "a"

        MalformedMessageException e = assertThrows(
                MalformedMessageException.class,
                () -> PartialRejection.ofLimited(REGISTRY, frame, entity -> KafkaError.TOPIC_AUTHORIZATION_FAILED));

        assertEquals("expected " + PARTITIONS * partitionBytes + " more bytes", e.reason());
        assertThrows(MalformedMessageException.class, () -> new Entities(REGISTRY).list(frame));
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "a mapped file cannot be deleted")
    void aLengthAtTheEndOfTheLargestFrameIsChecked(@TempDir Path folder) throws IOException {
        ByteBuffer frame;
        try (FileChannel file = FileChannel.open(folder.resolve("frame"), CREATE_NEW, SPARSE, READ, WRITE)) {
            frame = file.map(FileChannel.MapMode.READ_WRITE, 0, Integer.MAX_VALUE);
        }
        frame.putInt(frame.capacity() - Integer.BYTES);
        frame.put(hex("000e 0004 00000007 ffff 00")); // the header of SyncGroup v4
        frame.put(hex("0267 00000000 01 00")); // group "g", generation, member id, no instance id
        int length = 0x7fffff80 - 1;
        frame.put(hex("03 01 80ffffff07")); // two assignments, and the first one's member id and length
        frame.position(frame.position() + length).put(hex("00"));
        frame.put(hex("01 ff7f")).clear(); // the second one claims 16,382 bytes
        MessagePlan plan = MessagePlan.of(REGISTRY.request(14), 4);

        MalformedMessageException e =
                assertThrows(MalformedMessageException.class, () -> plan.body().skip(plan.openFrame(frame)));

        assertTrue(e.reason().matches("expected \\d+ more bytes"), e.reason());
    }

    private static byte[] hex(String digits) {
        return HexFormat.of().parseHex(digits.replace(" ", ""));
    }
}
