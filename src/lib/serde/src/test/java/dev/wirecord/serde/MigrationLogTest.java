package dev.wirecord.serde;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.wirecord.annotation.KafkaEvent;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.common.serialization.Deserializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** What a serde logs about its fallback, and about fields that its codec lacks. */
class MigrationLogTest {

    @KafkaEvent(byName = false)
    record Ping(int count) {}

    private final CapturedLog log = new CapturedLog(WirecordSerde.class);

    @AfterEach
    void restoreLog() {
        log.close();
    }

    @Test
    void theFallbackIsLoggedOnlyWhenItIsUsed() {
        Deserializer<Ping> both =
                WirecordDeserializer.of(Ping.class).withFallback(FallbackFormat.JSON, (topic, data) -> new Ping(0));

        both.deserialize("new", WirecordSerializer.of(Ping.class).serialize("new", new Ping(1)));
        both.deserialize("old", "{}".getBytes(UTF_8));
        both.deserialize("old", "{}".getBytes(UTF_8));

        assertEquals(
                List.of("INFO The fallback deserializer is still in use for topic old; values so far: 1"), log.lines());
    }

    @Test
    void theFallbackIsLoggedAgainAfterAnHour() {
        AtomicLong now = new AtomicLong();
        FallbackLog usage = new FallbackLog(now::get);

        usage.record("old");
        now.set(FallbackLog.INTERVAL.toNanos() - 1);
        usage.record("old");
        now.incrementAndGet();
        usage.record("old");

        assertEquals(
                List.of("1", "3"),
                log.lines().stream().map(line -> line.replaceAll(".* ", "")).toList());
    }
}
