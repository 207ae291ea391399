package dev.wirecord.net.filter;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.logging.Logger;
import org.junit.jupiter.api.Test;

class FailureLogTest {

    @Test
    void eachKindIsLoggedOnceAMinuteWithTheNumberInBetween() {
        AtomicLong now = new AtomicLong();
        FailureLog log = new FailureLog(now::get);
        List<String> lines = new ArrayList<>();
        Logger logger = Logger.getLogger(FilterCall.class.getName());
        logger.setFilter(record -> !record.getMessage().startsWith("kind ") || !lines.add(record.getMessage()));
        try {
            for (int second = 0; second <= 61; second++) {
                now.set(TimeUnit.SECONDS.toNanos(second));
                String kind = second == 30 ? "b" : "a";
                log.log(Level.WARNING, kind, () -> "kind " + kind, null);
            }
        } finally {
            logger.setFilter(null);
        }

        assertEquals(List.of("kind a", "kind b", "kind a (and 58 more since the last report)"), lines);
    }
}
