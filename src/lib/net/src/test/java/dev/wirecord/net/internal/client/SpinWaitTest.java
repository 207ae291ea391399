package dev.wirecord.net.internal.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Uses a simulated clock, which advances whenever the caller checks its response. */
class SpinWaitTest {

    private static final long CHECK_NANOS = 10_000;
    private static final long FAST_NANOS = 30_000;
    private static final long NEVER = Long.MAX_VALUE;

    private long now;
    private final SpinWait spinWait = new SpinWait(() -> now);

    @Test
    void onAnIdleCoreEveryCallSpins() {
        assertEquals(1000, spins(1000, FAST_NANOS));
    }

    @Test
    void aCallDoesNotSpinAfterASlowResponse() {
        spinWait.recordResponse(now - 1_000_000);

        assertFalse(spins(FAST_NANOS));
    }

    @Test
    void onABusyCoreFewCallsSpin() {
        int spins = spins(10_000, NEVER);

        assertTrue(spins < 200, spins + " calls spun");
    }

    @Test
    void aResponseThatArrivesWhileTheCallerIsPreemptedCountsAsATimeout() {
        spinWait.recordResponse(now);
        spinWait.spin(new CompletableFuture<Void>() {
            private int checks;

            @Override
            public boolean isDone() {
                now += ++checks == 2 ? 3_000_000 : 0;
                return checks > 2;
            }
        });

        assertFalse(spins(FAST_NANOS));
    }

    @Test
    void anOccasionalTimeoutSkipsOneSpin() {
        for (int i = 0; i < 10; i++) {
            assertEquals(1, spins(1, NEVER));
            assertEquals(99, spins(100, FAST_NANOS));
        }
    }

    @Test
    void everyCallSpinsAgainSoonAfterTheCoreBecomesIdle() {
        spins(10_000, NEVER);
        spins(300, FAST_NANOS);

        assertEquals(1000, spins(1000, FAST_NANOS));
    }

    /** Makes calls that each follow a fast response, and returns how many of them spun. */
    private int spins(int calls, long latencyNanos) {
        int spins = 0;
        for (int i = 0; i < calls; i++) {
            spinWait.recordResponse(now);
            spins += spins(latencyNanos) ? 1 : 0;
        }
        return spins;
    }

    private boolean spins(long latencyNanos) {
        long start = now;
        spinWait.spin(new CompletableFuture<Void>() {
            @Override
            public boolean isDone() {
                now += CHECK_NANOS;
                return now - start >= latencyNanos;
            }
        });
        return now - start > CHECK_NANOS;
    }
}
