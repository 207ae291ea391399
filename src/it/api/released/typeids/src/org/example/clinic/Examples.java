package org.example.clinic;

import dev.wirecord.conversation.KafkaError;
import dev.wirecord.type.TaggedFields;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;

/** The values that are stored in the directory {@code values}. The recording has the requests and responses too. */
public final class Examples {

    private static final Instant START = Instant.parse("2027-01-08T09:30:00.250Z");
    private static final Instant EXACT = Instant.parse("2027-01-08T09:31:02.123456789Z");
    private static final Duration LENGTH = Duration.ofMillis(1_200_500);

    private Examples() {}

    public static Map<String, Object> byFileName() {
        return Map.of(
                "visited-v1", new Visited("ada", EXACT, LENGTH.plusNanos(7), true, 2, TaggedFields.EMPTY),
                "copy-v1", new Arrival("bob", EXACT, TaggedFields.EMPTY),
                "key-v1", new PatientKey("north", 4711, EXACT, LENGTH.plusNanos(7)),
                "slot-v0", new Slot("b12", START, LENGTH),
                "book-v0", new BookRequest("ada", START, LENGTH),
                "booked-v0", new BookResponse(KafkaError.NONE, START, LENGTH),
                "wait-v0", new WaitRequest("ada", LENGTH),
                "waiting-v0", new WaitResponse(3));
    }
}
