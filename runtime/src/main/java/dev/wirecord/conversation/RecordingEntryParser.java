package dev.wirecord.conversation;

import dev.wirecord.error.MalformedMessageException;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;

/**
 * Parses one entry of the {@link RecordingFormat}. It reads field by field and checks each length against that of the entry, so a
 * corrupt length does not pull the rest of a large file into memory.
 */
final class RecordingEntryParser {

    /** Distinct from {@link java.io.EOFException}, which a decompressing stream throws for damage of its own. */
    static final class EndOfInputException extends Exception {
        private static final long serialVersionUID = 1L;
    }

    /** About 10,000 years. */
    private static final long MAX_EPOCH_SECOND = Duration.ofDays(3_650_000).toSeconds();

    private static final long MAX_SECONDS_BETWEEN_ENTRIES = Duration.ofDays(365).toSeconds();
    private static final int MAX_NANO = 999_999_999;
    private static final int TIMESTAMP_OFFSET = Integer.BYTES + 1;
    private static final int SKIP_CHUNK = 8192;

    private final BufferedInputStream in;
    private final boolean hasBroker;
    private long consumed;
    private long end;

    RecordingEntryParser(BufferedInputStream in, int version) {
        this.in = in;
        this.hasBroker = version >= 2;
    }

    /** Returns the number of bytes taken from the stream, also after a failure. */
    long consumed() {
        return consumed;
    }

    /**
     * Reads the entry, including its length prefix.
     *
     * @throws MalformedMessageException when it is corrupt; the caller supplies the offset
     */
    Exchange parse() throws IOException, EndOfInputException {
        int length = readInt();
        int brokerPrefix = hasBroker ? Integer.BYTES : 0;
        int minLength = RecordingFormat.MIN_ENTRY_LENGTH + brokerPrefix;
        if (length < minLength) {
            throw corrupt("entry length must be at least " + minLength + ", but was " + length);
        }
        end = consumed + length;
        int flags = read(1)[0];
        Instant time = readTimestamp();
        long latency = readLong();
        String client = readAddress("client address", 2 * Integer.BYTES + brokerPrefix);
        ByteBuffer request = ByteBuffer.wrap(readField("request", readInt(), Integer.BYTES + brokerPrefix));
        int responseLength = readInt();
        ByteBuffer response =
                responseLength == -1 ? null : ByteBuffer.wrap(readField("response", responseLength, brokerPrefix));
        String broker = hasBroker ? readAddress("broker address", 0) : "";
        if (consumed < end && isAtNextEntry(time)) {
            throw corrupt("entry length " + length + " overlaps the next entry");
        }
        // Skips the fields of later releases. InputStream.skip would not notice the end of a file.
        while (consumed < end) {
            read((int) Math.min(end - consumed, SKIP_CHUNK));
        }

        // Earlier releases recorded some tokens as requests, in clear text.
        boolean isToken = (flags & RecordingFormat.TOKEN) != 0 || TokenDetector.isUnexpectedToken(request);
        FrameKind kind = isToken ? FrameKind.TOKEN : FrameKind.REQUEST;
        RequestId id = isToken ? new RequestId(-1, -1, -1) : RequestId.peek(request);
        boolean expectsResponse = (flags & RecordingFormat.EXPECTS_RESPONSE) != 0;
        Exchange exchange = new Exchange(client, broker, id, request, kind, expectsResponse, time);
        if (latency >= 0 || response != null) {
            exchange.complete(response, time.plusNanos(latency));
        }
        return exchange;
    }

    private Instant readTimestamp() throws IOException, EndOfInputException {
        long second = readLong();
        int nano = readInt();
        if (second < -MAX_EPOCH_SECOND || second > MAX_EPOCH_SECOND || nano < 0 || nano > MAX_NANO) {
            throw corrupt("timestamp is out of range");
        }
        return Instant.ofEpochSecond(second, nano);
    }

    private String readAddress(String name, int reserved) throws IOException, EndOfInputException {
        return new String(readField(name, readInt(), reserved), StandardCharsets.UTF_8);
    }

    /** Reads a field that must leave {@code reserved} bytes of the entry for the length prefixes after it. */
    private byte[] readField(String name, int length, int reserved) throws IOException, EndOfInputException {
        long max = end - consumed - reserved;
        if (length < 0 || length > max) {
            throw corrupt(name + " length must be between 0 and " + max + ", but was " + length);
        }
        return read(length);
    }

    /** Checks for a valid length and a nearby timestamp, so that whole entries are not skipped as unknown fields. */
    private boolean isAtNextEntry(Instant time) throws IOException {
        int size = TIMESTAMP_OFFSET + Long.BYTES;
        in.mark(size);
        ByteBuffer next = ByteBuffer.wrap(in.readNBytes(size));
        in.reset();
        if (next.remaining() < size || next.getInt(0) < RecordingFormat.MIN_ENTRY_LENGTH) {
            return false;
        }
        long distance = next.getLong(TIMESTAMP_OFFSET) - time.getEpochSecond();
        return distance >= -MAX_SECONDS_BETWEEN_ENTRIES && distance <= MAX_SECONDS_BETWEEN_ENTRIES;
    }

    private int readInt() throws IOException, EndOfInputException {
        return ByteBuffer.wrap(read(Integer.BYTES)).getInt();
    }

    private long readLong() throws IOException, EndOfInputException {
        return ByteBuffer.wrap(read(Long.BYTES)).getLong();
    }

    private byte[] read(int length) throws IOException, EndOfInputException {
        // readNBytes allocates for the bytes that arrive, not for the requested length.
        byte[] bytes = in.readNBytes(length);
        consumed += bytes.length;
        if (bytes.length < length) {
            throw new EndOfInputException();
        }
        return bytes;
    }

    private static MalformedMessageException corrupt(String reason) {
        return new MalformedMessageException(reason, 0, 0);
    }
}
