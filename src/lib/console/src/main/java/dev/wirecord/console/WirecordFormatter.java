package dev.wirecord.console;

import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.MessageFormatter;
import org.jspecify.annotations.Nullable;

/**
 * Prints each record as one line of JSON in UTF-8, for {@code kafka-console-consumer --formatter}. A tombstone is
 * {@code null}, and an unreadable key or value is printed with the reason and its bytes. {@link WirecordReader} reads
 * the lines back.
 */
public final class WirecordFormatter implements MessageFormatter {

    private @Nullable LinePrinter printer;

    /** Creates a formatter that must be configured before use. */
    public WirecordFormatter() {}

    /**
     * Loads the schemas.
     *
     * @throws org.apache.kafka.common.config.ConfigException if a config or a schema is invalid
     */
    @Override
    public void configure(Map<String, ?> configs) {
        printer = new LinePrinter(new ConsoleConfig(configs));
    }

    @Override
    public void writeTo(ConsumerRecord<byte[], byte[]> record, PrintStream output) {
        // PrintStream.println would use the platform's charset and line separator.
        output.writeBytes(
                (ConsoleConfig.requireConfigured(printer).print(record) + "\n").getBytes(StandardCharsets.UTF_8));
    }
}
