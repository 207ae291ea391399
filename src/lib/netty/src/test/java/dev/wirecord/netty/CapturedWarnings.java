package dev.wirecord.netty;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/** Collects the warnings of one logger during a test. */
final class CapturedWarnings implements BeforeEachCallback, AfterEachCallback {

    private final List<String> messages = new CopyOnWriteArrayList<>();
    private final Logger logger;

    CapturedWarnings(String loggerName) {
        this.logger = Logger.getLogger(loggerName);
    }

    List<String> messages() {
        return List.copyOf(messages);
    }

    @Override
    public void beforeEach(ExtensionContext context) {
        logger.setFilter(record -> record.getLevel().equals(Level.WARNING) && messages.add(record.getMessage()));
    }

    @Override
    public void afterEach(ExtensionContext context) {
        logger.setFilter(null);
    }
}
