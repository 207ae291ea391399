package dev.wirecord.console;

import dev.wirecord.json.internal.FileText;
import dev.wirecord.json.internal.JsonTextException;
import dev.wirecord.json.internal.VisibleText;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Iterator;
import java.util.NoSuchElementException;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.errors.SerializationException;
import org.jspecify.annotations.Nullable;

/** The records of an input stream, one per line that is not blank. */
final class InputRecords implements Iterator<ProducerRecord<byte[], byte[]>> {

    private final BufferedReader lines;
    private final LineParser parser;
    private long lineNumber;
    private @Nullable String pending;

    InputRecords(InputStream input, LineParser parser) {
        try {
            this.lines = new BufferedReader(FileText.reader(input));
        } catch (IOException e) {
            throw new UncheckedIOException("Failed to read line 1", e);
        }
        this.parser = parser;
    }

    @Override
    public boolean hasNext() {
        try {
            for (String line; pending == null && (line = lines.readLine()) != null; ) {
                lineNumber++;
                pending = line.isBlank() ? null : line;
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
        String line = pending;
        pending = null;
        try {
            return parser.parse(FileText.requireValid(line));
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
