package dev.wirecord.flink;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.StringWriter;
import org.apache.logging.log4j.Level;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.core.Appender;
import org.apache.logging.log4j.core.Logger;
import org.apache.logging.log4j.core.appender.WriterAppender;
import org.junit.jupiter.api.function.Executable;

/** Captures what snapshots log, which includes the reason for a rejected restore. */
final class SnapshotLog {

    private SnapshotLog() {}

    /** Runs an action, and returns the warning that it logs. It fails unless there is exactly one. */
    static String onlyWarning(Executable action) throws Throwable {
        StringWriter log = new StringWriter();
        Appender appender =
                WriterAppender.newBuilder().setName("test").setTarget(log).build();
        appender.start();
        Logger logger = (Logger) LogManager.getLogger(WirecordSerializerSnapshot.class);
        Level level = logger.getLevel();
        logger.addAppender(appender);
        logger.setLevel(Level.WARN);
        try {
            action.execute();
        } finally {
            logger.removeAppender(appender);
            logger.setLevel(level);
        }
        assertEquals(1, log.toString().lines().count(), log::toString);
        return log.toString();
    }
}
