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
