package dev.wirecord.explorer.command.option;

import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.explorer.conversation.SavedConversation;
import java.io.BufferedInputStream;
import java.io.Closeable;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** A capture or recording that is about to be read: a stream, or several rotated capture files. */
public final class TrafficInput implements Closeable {

    private static final int BUFFER_BYTES = 1 << 16;

    private final @Nullable InputStream stream;
    private final List<Path> rotated;

    TrafficInput(InputStream stream) {
        this.stream = stream;
        this.rotated = List.of();
    }

    TrafficInput(List<Path> rotated) {
        this.stream = null;
        this.rotated = rotated;
    }

    /**
     * Starts reading.
     *
     * @param beforeRead is called before a read that may block, so that a live capture is listed without delay; it returns
     *     false to end the input
     */
    public SavedConversation open(CodecRegistry registry, BooleanSupplier beforeRead) throws IOException {
        if (stream == null) {
            return SavedConversation.open(rotated, registry);
        }
        InputStream notifying = new FilterInputStream(stream) {
            @Override
            public int read(byte[] bytes, int offset, int length) throws IOException {
                return in.available() > 0 || beforeRead.getAsBoolean() ? super.read(bytes, offset, length) : -1;
            }
        };
        return SavedConversation.open(new BufferedInputStream(notifying, BUFFER_BYTES), registry);
    }

    @Override
    public void close() throws IOException {
        if (stream != null) {
            stream.close();
        }
    }
}
