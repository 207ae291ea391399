package dev.wirecord.net.internal.server;

import dev.wirecord.codec.Api;
import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.net.internal.limits.SafeLogger;
import dev.wirecord.schema.Versions;
import java.lang.System.Logger.Level;
import java.util.HashSet;
import java.util.Set;

/** Warns once of each API version that a mock rejects. Its client sees only a closed connection, and keeps retrying. Thread-safe. */
public final class RejectionLog {

    /** Garbage on a port can have any key and version. */
    private static final int MAX_WARNINGS = 100;

    private final CodecRegistry registry;
    private final Set<String> reported = new HashSet<>();

    public RejectionLog(CodecRegistry registry) {
        this.registry = registry;
    }

    /** Logs a warning, unless this API version has been reported. */
    public void add(UnsupportedRequestException rejected, Versions supported) {
        String request = registry.api(rejected.apiKey()).map(Api::name).orElse("API " + rejected.apiKey()) + " v"
                + rejected.apiVersion();
        if (isNew(request)) {
            SafeLogger.of(RejectionLog.class)
                    .log(
                            Level.WARNING,
                            "Rejected " + request + " and closed the connection: the mock "
                                    + (supported.isNone()
                                            ? "does not offer this API"
                                            : "supports versions " + supported));
        }
    }

    private synchronized boolean isNew(String request) {
        return reported.size() < MAX_WARNINGS && reported.add(request);
    }
}
