package dev.wirecord.conversation;

import dev.wirecord.error.MalformedMessageException;
import java.io.BufferedInputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.Optional;

/**
 * Reads the exchanges that a {@link RecordingWriter} has written. A truncated or corrupt recording is read up to its first invalid entry;
 * {@link #position} and {@link #unreadBytes} then report where reading stopped. Recordings have no checksums, so corruption that leaves
 * the lengths and the timestamp of an entry valid is not detected.
 *
 * <pre>{@code
 * try (RecordingReader recording = new RecordingReader(Files.newInputStream(file))) {
 *     for (Optional<Exchange> next = recording.next(); next.isPresent(); next = recording.next()) {
 *         System.out.println(next.get().id());
 *     }
 *     if (recording.unreadBytes() > 0) {
 *         System.err.println("Truncated at byte " + recording.position());
 *     }
 * }
 * }</pre>
 *
 * <p>Not thread-safe.
 */
public final class RecordingReader implements Closeable {

    private final BufferedInputStream in;
    private final int version;
    private long position;
    private long unreadBytes;

    /**
     * Reads the header of a recording in format 1 or 2.
     *
     * @param in the recording, which is closed with the reader
     * @throws MalformedMessageException if the stream is not a recording, or is in a later format
     */
    public RecordingReader(InputStream in) throws IOException {
        this.in = new BufferedInputStream(in);
        byte[] beginning = this.in.readNBytes(RecordingFormat.header().length);
        if (!isRecording(beginning)) {
            throw new MalformedMessageException("not a Wirecord recording", 0, beginning.length);
        }
        version = beginning[beginning.length - 1] & 0xff;
        if (version < 1 || version > RecordingFormat.VERSION) {
            throw new MalformedMessageException(
                    "unsupported recording format " + version + ": this release reads formats 1 to "
                            + RecordingFormat.VERSION + "; upgrade Wirecord",
                    0,
                    beginning.length);
        }
        position = beginning.length;
    }

    /**
     * Returns whether a file is a recording.
     *
     * @param beginning at least its first 12 bytes
     */
    public static boolean isRecording(byte[] beginning) {
        return RecordingFormat.isRecording(beginning);
    }

    /**
     * Reads the next exchange.
     *
     * @return empty at the end of the recording, at a truncated entry, and on every call after a corrupt one
     * @throws MalformedMessageException when an entry is corrupt. The rest of the stream is consumed to count its bytes. The
     *     exception has {@link #position} and {@link #unreadBytes}, capped at {@link Integer#MAX_VALUE}
     */
    public Optional<Exchange> next() throws IOException {
        if (unreadBytes > 0) {
            return Optional.empty();
        }
        RecordingEntryParser entry = new RecordingEntryParser(in, version);
        try {
            Exchange exchange = entry.parse();
            position += entry.consumed();
            return Optional.of(exchange);
        } catch (RecordingEntryParser.EndOfInputException e) {
            unreadBytes = entry.consumed();
            return Optional.empty();
        } catch (MalformedMessageException e) {
            unreadBytes = entry.consumed() + in.transferTo(OutputStream.nullOutputStream());
            throw e.at(e.reason(), capped(position), capped(unreadBytes));
        }
    }

    /** Returns the byte offset, from the start of the recording, of the first entry that {@link #next} has not returned. */
    public long position() {
        return position;
    }

    /**
     * Returns the number of bytes from {@link #position} to the end of the recording once {@link #next} has stopped at a truncated
     * or corrupt entry, and 0 otherwise.
     */
    public long unreadBytes() {
        return unreadBytes;
    }

    private static int capped(long value) {
        return (int) Math.min(value, Integer.MAX_VALUE);
    }

    @Override
    public void close() throws IOException {
        in.close();
    }
}
