package dev.wirecord.serde;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Logger;

/** Collects the messages of a class's logger, each after its level, until it is closed. */
final class CapturedLog implements AutoCloseable {

    private final Logger logger;
    private final List<String> lines = new CopyOnWriteArrayList<>();

    CapturedLog(Class<?> source) {
        logger = Logger.getLogger(source.getName());
        logger.setFilter(record -> !lines.add(record.getLevel() + " " + record.getMessage()));
    }

    List<String> lines() {
        return lines;
    }

    @Override
    public void close() {
        logger.setFilter(null);
    }
}
