package dev.wirecord.netty;

import dev.wirecord.net.internal.limits.ThrottledLog;
import io.netty.channel.Channel;
import io.netty.handler.codec.DecoderException;
import java.io.IOException;
import java.lang.System.Logger.Level;

/** Classifies and logs the exceptions that reach the end of a client's pipeline. */
final class ClientFailures {

    private ClientFailures() {}

    /** Returns whether any client can cause the exception, by a reset or by malformed input. */
    static boolean isStreamFailure(Throwable cause) {
        return cause instanceof IOException || cause instanceof DecoderException;
    }

    /** Logs one line with the client's address. A reset is logged at DEBUG, because health checks end with one. */
    static void log(ThrottledLog log, Channel client, Throwable cause) {
        log.logOneLine(levelOf(cause), "client", "Closing the connection from " + client.remoteAddress(), cause);
    }

    private static Level levelOf(Throwable cause) {
        if (cause instanceof IOException) {
            return Level.DEBUG;
        }
        return cause instanceof DecoderException ? Level.INFO : Level.WARNING;
    }
}
