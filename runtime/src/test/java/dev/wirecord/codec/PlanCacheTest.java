package dev.wirecord.codec;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.plan.MessagePlan;
import java.lang.ref.WeakReference;
import org.junit.jupiter.api.Test;

class PlanCacheTest {

    @Test
    void plansAreCachedPerCodecAndVersion() {
        MessageCodec<?> codec = StubCodec.request(String.class, "A", 1);

        assertSame(MessagePlan.of(codec, 0), MessagePlan.of(codec, 0));
        assertNotSame(MessagePlan.of(codec, 0), MessagePlan.of(codec, 1));
        assertEquals(
                "B",
                MessagePlan.of(StubCodec.request(String.class, "B", 1), 0)
                        .schema()
                        .name());
    }

    @Test
    void theCacheDoesNotKeepACodecAlive() {
        WeakReference<?> codec = compileAndForget();

        for (int i = 0; i < 10 && codec.get() != null; i++) {
            System.gc();
        }

        assertTrue(codec.refersTo(null));
    }

    private static WeakReference<?> compileAndForget() {
        MessageCodec<?> codec = StubCodec.request(String.class, "A", 1);
        MessagePlan.of(codec, 0);
        return new WeakReference<>(codec);
    }
}
