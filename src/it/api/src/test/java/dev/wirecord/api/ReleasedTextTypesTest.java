package dev.wirecord.api;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.conversation.CallFailedException;
import dev.wirecord.conversation.Exchange;
import dev.wirecord.conversation.KafkaError;
import dev.wirecord.frame.Frames;
import java.io.IOException;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks the first release with JDK text types and cancellation. {@code released/README.md} describes its files. */
class ReleasedTextTypesTest extends ReleasedValuesContract {

    private static final Path ROOT = Compilation.RELEASED.resolve("texts");
    private static final StoredValue FARE = new StoredValue(ROOT, "fare", "FareRequest", 0);
    private static final StoredValue PRICED = new StoredValue(ROOT, "priced", "FareResponse", 0);
    private static final StoredValue HOLD = new StoredValue(ROOT, "hold", "HoldRequest", 0);

    ReleasedTextTypesTest() {
        super(
                ROOT,
                "org.example.travel",
                List.of(
                        new StoredValue(ROOT, "trip", "Trip", 1),
                        new StoredValue(ROOT, "nulls", "Trip", 1),
                        FARE,
                        PRICED,
                        HOLD,
                        new StoredValue(ROOT, "held", "HoldResponse", 0)));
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
    void lockRejectsAnotherRequestName(@TempDir Path project) throws IOException {
        String errors = errorsAfterEdit(project, "HoldSeatRequest.java", ", name = \"HoldRequest\"", "");

        assertTrue(errors.contains("[LockRequestRenamed]"), errors);
    }

    @Test
    void exportKeepsTheRenewalOfAField(@TempDir Path project) throws IOException {
        Path export = project.resolve("schemas");
        Path lock = Files.copy(lock(), project.resolve("wire.lock"));

        Compilation.compile(
                ROOT.resolve("src/org/example/travel"),
                project,
                "-Awirecord.lock=" + lock,
                "-Awirecord.export=" + export);

        assertEquals(
                Files.readString(ROOT.resolve("schemas/Trip.json")), Files.readString(export.resolve("Trip.json")));
    }

    @Test
    void recordingHasACancelledCall() throws Exception {
        List<Exchange> exchanges = ReleasedRecordingTest.readAll(ROOT.resolve("calls.bin"));
        assertEquals(
                List.of(18, 1401, 1400),
                exchanges.stream().map(each -> each.id().apiKey()).toList());

        try (URLClassLoader loader = Compilation.loader(rebuiltClasses)) {
            Frames frames = new Frames(CodecRegistry.load(loader));
            Exchange cancelled = exchanges.get(1);
            assertEquals(example(loader, HOLD), cancelled.request(frames).body());
            assertEquals(
                    KafkaError.REQUEST_TIMED_OUT,
                    assertThrows(CallFailedException.class, () -> response(frames, cancelled))
                            .error());
            assertEquals(example(loader, FARE), exchanges.get(2).request(frames).body());
            assertEquals(example(loader, PRICED), response(frames, exchanges.get(2)));
        }
    }

    private static Object response(Frames frames, Exchange call) {
        return call.response(frames, call.answer().orElseThrow()).body();
    }
}
