package dev.wirecord.conversation;

import java.io.ByteArrayOutputStream;
import java.io.Closeable;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;

/**
 * Writes exchanges in a format that the {@link RecordingReader} of this and later releases reads. Each exchange is flushed, so a
 * crash of the process loses none that were written.
 *
 * <p>Thread-safe.
 */
public final class RecordingWriter implements Closeable {

    private final OutputStream out;
    private final Redactor redactor;

    /**
     * Writes the header of a recording.
     *
     * @param out receives the recording, and is closed with the writer
     * @param redactor masks secrets, and record values unless it {@linkplain Redactor#withRecordValues keeps them}
     */
    public RecordingWriter(OutputStream out, Redactor redactor) throws IOException {
        this.out = Objects.requireNonNull(out, "out");
        this.redactor = Objects.requireNonNull(redactor, "redactor");
        out.write(RecordingFormat.header());
        out.flush();
    }

    /** Writes a completed exchange: one that has its response, or will never have one. */
    public void write(Exchange exchange) throws IOException {
        ByteArrayOutputStream entry = new ByteArrayOutputStream();
        DataOutputStream data = new DataOutputStream(entry);
        data.writeByte(RecordingFormat.flags(exchange));
        Instant time = exchange.time();
        data.writeLong(time.getEpochSecond());
        data.writeInt(time.getNano());
        data.writeLong(exchange.latency().map(latency -> latency.toNanos()).orElse(-1L));
        write(data, exchange.client());
        write(data, Optional.of(redactor.request(exchange)));
        write(data, redactor.answer(exchange));
        write(data, exchange.broker().orElse(""));
        synchronized (this) {
            out.write(ByteBuffer.allocate(Integer.BYTES).putInt(entry.size()).array());
            entry.writeTo(out);
            out.flush();
        }
    }

    private static void write(DataOutputStream data, String address) throws IOException {
        byte[] bytes = address.getBytes(StandardCharsets.UTF_8);
        data.writeInt(bytes.length);
        data.write(bytes);
    }

    private static void write(DataOutputStream data, Optional<ByteBuffer> frame) throws IOException {
        if (frame.isEmpty()) {
            data.writeInt(-1);
            return;
        }
        byte[] bytes = new byte[frame.get().remaining()];
        frame.get().duplicate().get(bytes);
        data.writeInt(bytes.length);
        data.write(bytes);
    }

    @Override
    public synchronized void close() throws IOException {
        out.close();
    }
}
