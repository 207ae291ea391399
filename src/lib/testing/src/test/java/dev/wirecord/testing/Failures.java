package dev.wirecord.testing;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Assertions on the failure of a check. */
final class Failures {

    private Failures() {}

    /** Asserts that the check fails with all the given texts, and returns its message. */
    static String assertFails(RoundTrip<?> roundTrip, String... texts) {
        String message =
                assertThrows(AssertionError.class, () -> roundTrip.check()).getMessage();
        for (String text : texts) {
            assertTrue(message.contains(text), () -> "no \"" + text + "\" in: " + message);
        }
        return message;
    }
}
