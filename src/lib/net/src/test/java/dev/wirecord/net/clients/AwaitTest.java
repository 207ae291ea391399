package dev.wirecord.net.clients;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class AwaitTest {

    @Test
    void failsAtTheDeadline() {
        AssertionError timeout =
                assertThrows(AssertionError.class, () -> Await.until("a leader", Duration.ofMillis(10), () -> false));

        assertEquals("Timed out after PT0.01S waiting for a leader", timeout.getMessage());
    }
}
