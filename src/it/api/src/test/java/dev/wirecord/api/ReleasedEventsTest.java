package dev.wirecord.api;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks the program, lock, stored values and exported schemas of the first release with events. {@code released/README.md} describes them. */
class ReleasedEventsTest extends ReleasedValuesContract {

    static final Path EVENTS = Compilation.RELEASED.resolve("events");

    ReleasedEventsTest() {
        super(
                EVENTS,
                "org.example.rental.Rental",
                List.of(
                        new StoredValue(EVENTS, "booking", "Booking", 1),
                        new StoredValue(EVENTS, "empty", "Booking", 1),
                        new StoredValue(EVENTS, "nulls", "Booking", 1),
                        new StoredValue(EVENTS, "deposit", "Booking", 2),
                        new StoredValue(EVENTS, "forwarded", "Booking", 1),
                        new StoredValue(EVENTS, "reported", "Damage", 1),
                        new StoredValue(EVENTS, "dismissed", "Damage", 1),
                        new StoredValue(EVENTS, "other", "Damage", 1)));
    }

    @Override
    boolean hasUnknownTags(StoredValue stored) {
        return Set.of("forwarded", "other").contains(stored.name());
    }

    @Test
    void updateModeLeavesTheLockUnchanged() throws IOException {
        assertEquals(Files.readString(lock()), Files.readString(updatedLock()));
    }

    @Test
    void lockRejectsAFieldWithTheTagOfARetiredOne(@TempDir Path project) throws IOException {
        String errors = errorsAfterEdit(
                project, "Booking.java", "@KafkaField(tag = 0) Integer points", "@KafkaField(tag = 0) String owner");

        assertTrue(errors.contains("[LockFieldGone] points was removed"), errors);
    }
}
