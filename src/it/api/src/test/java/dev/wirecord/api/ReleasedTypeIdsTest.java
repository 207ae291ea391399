package dev.wirecord.api;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.codec.MessageCodec;
import dev.wirecord.conversation.CallFailedException;
import dev.wirecord.conversation.Exchange;
import dev.wirecord.conversation.KafkaError;
import dev.wirecord.error.KafkaCodecException;
import dev.wirecord.frame.Frames;
import java.io.IOException;
import java.net.URLClassLoader;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.zip.CRC32;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks the first release with type ids and failure frames. {@code released/README.md} describes its files. */
class ReleasedTypeIdsTest extends ReleasedValuesContract {

    private static final Path ROOT = Compilation.RELEASED.resolve("typeids");
    private static final StoredValue VISITED = new StoredValue(ROOT, "visited", "Visited", 1);
    private static final StoredValue BOOK = new StoredValue(ROOT, "book", "BookRequest", 0);
    private static final StoredValue BOOKED = new StoredValue(ROOT, "booked", "BookResponse", 0);
    private static final StoredValue WAIT = new StoredValue(ROOT, "wait", "WaitRequest", 0);
    private static final StoredValue WAITING = new StoredValue(ROOT, "waiting", "WaitResponse", 0);

    ReleasedTypeIdsTest() {
        super(
                ROOT,
                "org.example.clinic",
                List.of(
                        VISITED,
                        new StoredValue(ROOT, "copy", "Arrival", 1),
                        new StoredValue(ROOT, "key", "PatientKey", 1),
                        new StoredValue(ROOT, "slot", "Slot", 0),
                        BOOK,
                        BOOKED,
                        WAIT,
                        WAITING));
    }

    @Override
    String upgrade(String source) {
        return source;
    }

    @Override
    boolean hasUnknownTags(StoredValue stored) {
        return false;
    }

    @Test
    void updateModeLeavesTheLockUnchanged() throws IOException {
        assertEquals(Files.readString(lock()), Files.readString(updatedLock()));
    }

    @Test
    void lockRejectsAnotherValueForAMissingField(@TempDir Path project) throws IOException {
        String errors = errorsAfterEdit(project, "Visited.java", "defaultValue = \"1\"", "defaultValue = \"0\"");

        assertTrue(errors.lines().anyMatch(line -> line.contains("error: [Lock") && line.contains("visitors")), errors);
    }

    @Test
    void eventAndItsCopyRejectAnotherTypeId() throws IOException {
        CRC32 crc = new CRC32();
        crc.update("Visited".getBytes(UTF_8));
        byte[] id = ByteBuffer.allocate(4).putInt((int) crc.getValue()).array();
        byte[] other = VISITED.bytes();
        // The id follows the version, the number of tagged fields, and its own tag and size.
        assertArrayEquals(id, Arrays.copyOfRange(other, 5, 9));
        other[5]++;

        try (URLClassLoader loader = Compilation.loader(rebuiltClasses)) {
            for (String name : List.of("Visited", "Arrival")) {
                MessageCodec<?> codec = CodecRegistry.load(loader).codec(name);
                codec.decodeWithVersion(VISITED.bytes());
                assertThrows(KafkaCodecException.class, () -> codec.decodeWithVersion(other), name);
            }
        }
    }

    @Test
    void recordingHasSuccessfulAndFailedCalls() throws Exception {
        List<Exchange> exchanges = ReleasedRecordingTest.readAll(ROOT.resolve("calls.bin"));
        assertEquals(
                List.of(18, 1300, 1301, 1300, 1301),
                exchanges.stream().map(each -> each.id().apiKey()).toList());

        try (URLClassLoader loader = Compilation.loader(rebuiltClasses)) {
            Frames frames = new Frames(CodecRegistry.load(loader));
            for (Exchange call : exchanges.subList(1, exchanges.size())) {
                assertEquals(
                        example(loader, call.id().apiKey() == 1300 ? BOOK : WAIT),
                        call.request(frames).body());
            }
            assertEquals(example(loader, BOOKED), response(frames, exchanges.get(1)));
            assertEquals(example(loader, WAITING), response(frames, exchanges.get(2)));
            assertFails(KafkaError.POLICY_VIOLATION, "the slot is taken", frames, exchanges.get(3));
            assertFails(KafkaError.RESOURCE_NOT_FOUND, "the queue is closed", frames, exchanges.get(4));
        }
    }

    private static Object response(Frames frames, Exchange call) {
        return call.response(frames, call.answer().orElseThrow()).body();
    }

    private static void assertFails(KafkaError error, String message, Frames frames, Exchange call) {
        CallFailedException failure = assertThrows(CallFailedException.class, () -> response(frames, call));

        assertEquals(error, failure.error());
        assertEquals(Optional.of(message), failure.errorMessage());
    }
}
