package dev.wirecord.console;

import dev.wirecord.json.internal.JsonTextException;
import dev.wirecord.json.internal.VisibleText;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Iterator;
import java.util.NoSuchElementException;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.errors.SerializationException;
import org.jspecify.annotations.Nullable;

/** The records of an input stream, one per line that is not blank. */
final class InputRecords implements Iterator<ProducerRecord<byte[], byte[]>> {

    private static final String BYTE_ORDER_MARK = "\u00ef\u00bb\u00bf";

    private final BufferedReader lines;
    private final LineParser parser;
    private long lineNumber;
    private @Nullable String pending;

    InputRecords(InputStream input, LineParser parser) {
        // Latin-1 keeps the bytes. A UTF-8 reader reads ahead, and would report an invalid byte on an earlier line.
        this.lines = new BufferedReader(new InputStreamReader(input, StandardCharsets.ISO_8859_1));
        this.parser = parser;
    }

    @Override
    public boolean hasNext() {
        try {
            for (String line; pending == null && (line = lines.readLine()) != null; ) {
                lineNumber++;
                String content = line.startsWith(BYTE_ORDER_MARK) ? line.substring(BYTE_ORDER_MARK.length()) : line;
                pending = content.isBlank() ? null : content;
            }
        } catch (IOException e) {
            throw new UncheckedIOException("Failed to read line " + (lineNumber + 1), e);
        }
        return pending != null;
    }

    @Override
    public ProducerRecord<byte[], byte[]> next() {
        if (!hasNext() || pending == null) {
            throw new NoSuchElementException();
        }
        byte[] line = pending.getBytes(StandardCharsets.ISO_8859_1);
        pending = null;
        try {
            return parser.parse(TextFormat.decode(line)
                    .orElseThrow(() -> new IllegalArgumentException("the input must be in UTF-8")));
        } catch (JsonTextException e) {
            // Its position is within the one line that was parsed.
            throw invalid(", column " + e.column() + ": " + e.reason());
        } catch (RuntimeException e) {
            throw invalid(": " + e.getMessage());
        }
    }

    /** Has no cause, because the console producer prints the whole stack trace and a cause may quote raw input. */
    private SerializationException invalid(String detail) {
        return new SerializationException(VisibleText.of("Invalid input on line " + lineNumber + detail));
    }
}
