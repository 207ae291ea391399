package dev.wirecord.console;

import java.io.InputStream;
import java.util.Iterator;
import java.util.Map;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.tools.api.RecordReader;
import org.jspecify.annotations.Nullable;

/**
 * Reads one record from each line of JSON in UTF-8, for {@code kafka-console-producer --line-reader}. It accepts the
 * output of {@link WirecordFormatter}.
 *
 * <p>Properties:
 * <ul>
 *   <li>{@code value.schema.file} and {@code key.schema.file} are as for the formatter.
 *   <li>{@code value.version} and {@code key.version} are the version ranges for lines without {@code _version}. The
 *       default is {@code 1+} for an event, and otherwise all versions but a draft. For keys, use the range of the
 *       topic's other producers.
 *   <li>If {@code parse.key} or {@code parse.headers} is {@code true}, every line is an envelope. A key schema turns on
 *       {@code parse.key}.
 * </ul>
 */
public final class WirecordReader implements RecordReader {

    private @Nullable LineParser parser;

    /** Creates a reader that must be configured before use. */
    public WirecordReader() {}

    /**
     * Loads the schemas.
     *
     * @throws org.apache.kafka.common.config.ConfigException if a config or a schema is invalid
     */
    @Override
    public void configure(Map<String, ?> configs) {
        parser = new LineParser(new ConsoleConfig(configs));
    }

    /**
     * Returns an iterator that reads a line only when it is needed, and skips blank lines. For an invalid line, it throws
     * a {@link org.apache.kafka.common.errors.SerializationException} with the line number.
     */
    @Override
    public Iterator<ProducerRecord<byte[], byte[]>> readRecords(InputStream input) {
        return new InputRecords(input, ConsoleConfig.requireConfigured(parser));
    }
}
