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
 *
 * <p>Properties:
 * <ul>
 *   <li>{@code value.schema.file} and {@code key.schema.file} are the paths of the schema files. At least one is
 *       required, and a key or value without a schema is text.
 *   <li>{@code print.key}, {@code print.headers}, {@code print.timestamp}, {@code print.partition} and
 *       {@code print.offset} print an envelope with that member and the value, if they are {@code true}. A key schema
 *       turns on {@code print.key}.
 *   <li>If {@code type.header} is {@code true}, a value is unreadable if its header {@code wirecord.value.type} names
 *       another event than the schema.
 * </ul>
 *
 * <p>The formatter and the reader ignore properties that they do not know, so one file can configure both.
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
