package dev.wirecord.net.rule;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.net.clients.Await;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A slow condition delays only what it must. */
class ConditionConcurrencyTest {
    private final Rules rules = new Rules();
    private final AtomicInteger entered = new AtomicInteger();
    private final CompletableFuture<Boolean> released = new CompletableFuture<>();
    private final Predicate<Object> slow = this::block;

    @BeforeEach
    void blockInACondition() throws Exception {
        rules.on(String.class, String.class).where(slow).delay(Duration.ZERO);
        decideInBackground("first");
        Await.until("the condition", () -> entered.get() == 1);
    }

    @AfterEach
    void release() {
        released.complete(true);
    }

    @Test
    void otherTypesAndTheTestGoOn() {
        assertTimeoutPreemptively(Duration.ofSeconds(20), () -> {
            rules.on(Integer.class, String.class).where(request -> request > 0).delay(Duration.ZERO);
            assertTrue(Decisions.of(rules, 1).hasNext());
            assertThrows(AssertionError.class, rules::verify);
            rules.reset();
        });
    }

    @Test
    void itNeverRunsConcurrentlyEvenIfRulesOfTwoTypesShareIt() throws Exception {
        rules.on(Integer.class, String.class).where(slow).delay(Duration.ZERO);

        for (Thread thread : List.of(decideInBackground("second"), decideInBackground(1))) {
            Await.until("the request to wait", () -> thread.getState() != Thread.State.RUNNABLE);
        }

        assertEquals(1, entered.get());
        release();
        Await.until("the other requests", () -> entered.get() == 3);
    }

    private boolean block(Object request) {
        entered.incrementAndGet();
        return released.join();
    }

    private Thread decideInBackground(Object request) {
        Thread thread = new Thread(() -> Decisions.of(rules, request));
        thread.start();
        return thread;
    }
}
