package dev.wirecord.conversation;

import dev.wirecord.error.MalformedMessageException;
import java.io.BufferedInputStream;
import java.io.ByteArrayInputStream;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.Optional;

/**
 * Reads what {@link RecordingWriter} has written, one exchange after the other. A recording that breaks off, because its program
 * died or still runs, is read up to there.
 *
 * <pre>{@code
 * try (RecordingReader recording = new RecordingReader(Files.newInputStream(file))) {
 *     for (Optional<Exchange> next = recording.next(); next.isPresent(); next = recording.next()) {
 *         System.out.println(next.get().id());
 *     }
 * }
 * }</pre>
 */
public final class RecordingReader implements Closeable {

    private final DataInputStream in;

    /**
     * Begins to read.
     *
     * @param in the recording, which is closed with the reader
     * @throws MalformedMessageException when it is none, or one of a later format
     */
    public RecordingReader(InputStream in) throws IOException {
        this.in = new DataInputStream(new BufferedInputStream(in));
        byte[] beginning = this.in.readNBytes(RecordingFormat.beginning().length);
        if (!isRecording(beginning)) {
            throw new MalformedMessageException("no recording", 0, beginning.length);
        }
        int version = beginning[beginning.length - 1];
        if (version != RecordingFormat.VERSION) {
            throw new MalformedMessageException(
                    "a recording of format " + version + ", which a later release of Wirecord reads",
                    0,
                    beginning.length);
        }
    }

    /**
     * Whether a file is a recording.
     *
     * @param beginning its first bytes, 12 or more
     */
    public static boolean isRecording(byte[] beginning) {
        return RecordingFormat.isRecording(beginning);
    }

    /**
     * The next exchange.
     *
     * @return nothing at the end, or where the recording breaks off
     * @throws MalformedMessageException when the bytes are damaged
     */
    public Optional<Exchange> next() throws IOException {
        byte[] size = in.readNBytes(Integer.BYTES);
        if (size.length < Integer.BYTES) {
            return Optional.empty();
        }
        int length = ByteBuffer.wrap(size).getInt();
        if (length < 0) {
            throw new MalformedMessageException("an exchange of the negative size " + length, 0, 0);
        }
        byte[] entry = in.readNBytes(length);
        return entry.length < length ? Optional.empty() : Optional.of(read(entry));
    }

    private static Exchange read(byte[] entry) throws IOException {
        DataInputStream data = new DataInputStream(new ByteArrayInputStream(entry));
        try {
            int flags = data.readByte();
            Instant time = Instant.ofEpochSecond(data.readLong(), data.readInt());
            long latency = data.readLong();
            String client = new String(bytes(data, data.readInt()), StandardCharsets.UTF_8);
            ByteBuffer request = ByteBuffer.wrap(bytes(data, data.readInt()));
            int answerLength = data.readInt();
            ByteBuffer answer = answerLength < 0 ? null : ByteBuffer.wrap(bytes(data, answerLength));
            // Earlier releases recorded some tokens as requests, in clear text.
            boolean isToken = (flags & RecordingFormat.TOKEN) != 0 || TokenDetector.isUnexpectedToken(request);
            FrameKind kind = isToken ? FrameKind.TOKEN : FrameKind.REQUEST;
            RequestId id = isToken ? new RequestId(-1, -1, -1) : RequestId.peek(request);
            boolean expectsResponse = (flags & RecordingFormat.EXPECTS_RESPONSE) != 0;
            Exchange exchange = new Exchange(client, id, request, kind, expectsResponse, time);
            if (latency >= 0 || answer != null) {
                exchange.answer(answer, time.plusNanos(latency));
            }
            return exchange;
        } catch (EOFException e) {
            throw new MalformedMessageException("an exchange that is shorter than it says", 0, entry.length);
        } catch (DateTimeException | ArithmeticException e) {
            throw new MalformedMessageException("an exchange at a time that there is not", 0, entry.length);
        }
    }

    private static byte[] bytes(DataInputStream data, int length) throws IOException {
        if (length < 0 || length > data.available()) {
            throw new EOFException();
        }
        return data.readNBytes(length);
    }

    @Override
    public void close() throws IOException {
        in.close();
    }
}
