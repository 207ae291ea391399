package dev.wirecord.net.filter;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class ReturnedResponsesTest {

    private final CompletableFuture<Void> taken = new CompletableFuture<>();

    @Test
    void aResponseIsDroppedOnlyWhileTheHeapCannotCopyThoseBeforeIt() {
        ReturnedResponses responses = new ReturnedResponses(100, bytes -> bytes <= 150);

        assertTrue(responses.tryAdd(150, taken));
        assertTrue(responses.tryAdd(1, taken));
        assertFalse(responses.tryAdd(1, taken));

        taken.complete(null);
        assertTrue(responses.tryAdd(1, taken));
    }

    @Test
    void theHeapIsNotMeasuredWhileFewResponsesWait() {
        ReturnedResponses responses = new ReturnedResponses(100, _ -> false);

        assertTrue(responses.tryAdd(100, taken));
        assertTrue(responses.tryAdd(1000, taken));
        assertFalse(responses.tryAdd(1, taken));
    }
}
