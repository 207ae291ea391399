package dev.wirecord.net.internal.limits;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.logging.Logger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ThrottledLogTest {

    private final AtomicLong now = new AtomicLong();
    private final List<String> lines = new ArrayList<>();
    private final Logger logger = Logger.getLogger(ThrottledLogTest.class.getName());

    @BeforeEach
    void captureLog() {
        logger.setFilter(record -> {
            lines.add(record.getMessage() + (record.getThrown() == null ? "" : " [stack trace]"));
            return false;
        });
    }

    @AfterEach
    void restoreLog() {
        logger.setFilter(null);
    }

    @Test
    void eachKindIsLoggedOnceAMinuteWithTheNumberInBetween() {
        ThrottledLog log = new ThrottledLog(ThrottledLogTest.class, Duration.ofMinutes(1), now::get);
        for (int second = 0; second <= 61; second++) {
            now.set(TimeUnit.SECONDS.toNanos(second));
            String kind = second == 30 ? "b" : "a";
            log.log(Level.WARNING, kind, () -> "kind " + kind, null);
        }

        assertEquals(List.of("kind a", "kind b", "kind a (and 58 more since the last report)"), lines);
    }

    @Test
    void oneLineHasNeitherControlCharactersNorAStackTrace() {
        ThrottledLog log = new ThrottledLog(ThrottledLogTest.class, Duration.ofSeconds(1), now::get);
        IOException cause = new IOException("a\nb");

        log.logOneLine(Level.DEBUG, "client", "not counted", cause);
        log.logOneLine(Level.WARNING, "client", "first", cause);
        log.logOneLine(Level.WARNING, "client", "too early", cause);
        now.set(TimeUnit.SECONDS.toNanos(1));
        log.logOneLine(Level.WARNING, "client", "second", cause);

        assertEquals(List.of("first: java.io.IOException: a?b", "second: java.io.IOException: a?b"), lines);
    }
}
