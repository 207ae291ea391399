package dev.wirecord.net.internal.dispatch;

import dev.wirecord.conversation.Exchange;
import dev.wirecord.conversation.RecordingWriter;
import dev.wirecord.conversation.Redactor;
import dev.wirecord.net.internal.limits.SafeLogger;
import dev.wirecord.net.internal.transport.Transport;
import java.io.Closeable;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.util.function.Consumer;

/** Writes exchanges to a file until it is closed, or the file cannot be written. Clients never notice. */
final class RecordingListener implements Consumer<Exchange>, Closeable {

    private static final Logger LOG = SafeLogger.of(RecordingListener.class);

    private final Path file;
    private final RecordingWriter writer;
    private volatile boolean isClosed;

    RecordingListener(Path file, Redactor redactor) throws IOException {
        this.file = file;
        this.writer = new RecordingWriter(OwnerOnlyFile.open(file), redactor);
    }

    @Override
    public void accept(Exchange exchange) {
        if (isClosed) {
            return;
        }
        try {
            writer.write(exchange);
        } catch (IOException e) {
            if (!isClosed) {
                LOG.log(Level.WARNING, "Failed to write to " + file + "; recording has stopped", e);
                close();
            }
        }
    }

    @Override
    public void close() {
        isClosed = true;
        Transport.close(writer);
    }
}
