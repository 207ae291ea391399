package dev.wirecord.explorer.conversation;

import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.conversation.Exchange;
import dev.wirecord.conversation.RecordingReader;
import dev.wirecord.error.MalformedMessageException;
import dev.wirecord.explorer.input.ForeignBytes;
import dev.wirecord.net.capture.CaptureReader;
import java.io.BufferedInputStream;
import java.io.Closeable;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** What clients and brokers have said, from a recording or from a capture of network packets. */
public abstract class SavedConversation implements Closeable {

    /** How many bytes tell what a file is. */
    public static final int BEGINNING = 16;

    private @Nullable MalformedMessageException corruption;

    SavedConversation() {}

    /** What a file holds, or a pipe that has a name, such as {@code <(cat FILE)} in a shell. */
    public static InputStream contentOf(Path file) throws IOException {
        boolean isPipe = Files.exists(file) && !Files.isRegularFile(file);
        // The other stream asks for its position, which a pipe has none of.
        return new BufferedInputStream(isPipe ? new FileInputStream(file.toFile()) : Files.newInputStream(file));
    }

    /** Whether a file is one, by its first bytes. */
    public static boolean isOne(byte[] beginning) {
        return RecordingReader.isRecording(beginning) || ForeignBytes.isCapture(beginning);
    }

    /**
     * Begins to read a file, which is closed with the conversation.
     *
     * @throws MalformedMessageException when it is none, or of a later format
     */
    public static SavedConversation open(InputStream file, CodecRegistry registry) throws IOException {
        file.mark(BEGINNING);
        byte[] beginning = file.readNBytes(BEGINNING);
        file.reset();
        return RecordingReader.isRecording(beginning)
                ? new Recorded(new RecordingReader(file))
                : new Captured(new CaptureReader(file, registry));
    }

    /** Reads the next exchange; returns empty at the end of the file and at damage, which {@link #losses} then describes. */
    public final Optional<Exchange> next() throws IOException {
        try {
            return isCorrupt() ? Optional.empty() : read();
        } catch (MalformedMessageException e) {
            corruption = e;
            return Optional.empty();
        }
    }

    /** Returns whether reading stopped at corrupt bytes. A truncated file is not corrupt: it may still be being written. */
    public final boolean isCorrupt() {
        return corruption != null;
    }

    /** Returns whether a recording ended inside an entry. Captures report missing bytes as {@link #losses} only. */
    public boolean isTruncated() {
        return false;
    }

    /** Returns one sentence for each part of the file that could not be read. */
    public final List<String> losses() {
        List<String> warnings = new ArrayList<>();
        if (corruption != null) {
            warnings.add("The file is damaged, and was read up to there: " + describe(corruption) + ".");
        }
        warnings.addAll(gaps());
        return warnings;
    }

    abstract Optional<Exchange> read() throws IOException;

    abstract List<String> gaps();

    String describe(MalformedMessageException error) {
        return String.valueOf(error.getMessage());
    }

    private static final class Recorded extends SavedConversation {

        private final RecordingReader recording;

        Recorded(RecordingReader recording) {
            this.recording = recording;
        }

        @Override
        Optional<Exchange> read() throws IOException {
            return recording.next();
        }

        @Override
        public boolean isTruncated() {
            return !isCorrupt() && recording.unreadBytes() > 0;
        }

        @Override
        List<String> gaps() {
            return isTruncated()
                    ? List.of("The recording is truncated: reading stopped at byte " + recording.position()
                            + bytesLeft() + ".")
                    : List.of();
        }

        @Override
        String describe(MalformedMessageException error) {
            // The exception's own numbers are capped at 2 GiB.
            return "byte " + recording.position() + ": " + error.reason() + bytesLeft();
        }

        private String bytesLeft() {
            return recording.unreadBytes() == 1 ? " (1 byte left)" : " (" + recording.unreadBytes() + " bytes left)";
        }

        @Override
        public void close() throws IOException {
            recording.close();
        }
    }

    private static final class Captured extends SavedConversation {

        private final CaptureReader capture;

        Captured(CaptureReader capture) {
            this.capture = capture;
        }

        @Override
        Optional<Exchange> read() throws IOException {
            return capture.next();
        }

        @Override
        List<String> gaps() {
            List<String> losses = new ArrayList<>();
            int encrypted = capture.losses().encryptedConnections();
            long missing = capture.losses().missingBytes();
            if (encrypted > 0) {
                losses.add((encrypted == 1 ? "1 connection speaks" : encrypted + " connections speak")
                        + " TLS and cannot be read.");
            }
            if (missing > 0) {
                losses.add(missing + " bytes of messages are missing, because packets were lost or cut.");
            }
            return losses;
        }

        @Override
        public void close() throws IOException {
            capture.close();
        }
    }
}
