package dev.wirecord.jmh;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.ObjectWriter;
import dev.wirecord.codec.MessageCodec;
import dev.wirecord.console.WirecordFormatter;
import dev.wirecord.explain.SchemaPrinter;
import dev.wirecord.jmh.value.JsonFormat;
import dev.wirecord.jmh.value.NamedEvent;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.Warmup;

/** Prints events by name with the console formatter. The baseline decodes them with the codec, and prints with Jackson. */
@State(Scope.Thread)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
@Warmup(iterations = 60)
public class ConsoleValues {

    @Param
    public NamedEvent event;

    private final ByteArrayOutputStream line = new ByteArrayOutputStream();
    private final PrintStream output = new PrintStream(line, /* autoFlush= */ false, UTF_8);
    private final WirecordFormatter formatter = new WirecordFormatter();
    private MessageCodec<Record> codec;
    private ObjectWriter jackson;
    private List<ConsumerRecord<byte[], byte[]>> records;
    private int index;

    /** Configures the formatter, and verifies that it can read the values. */
    @Setup
    public void setUp() throws IOException {
        codec = event.codec();
        jackson = JsonFormat.jacksonWriter(event);
        records = event.samples().stream()
                .map(value -> codec.encodeWithVersion(value, NamedEvent.VERSION))
                .map(bytes -> new ConsumerRecord<byte[], byte[]>("events", 0, 0, null, bytes))
                .toList();
        Path schema = Files.createTempFile("event", ".json");
        try {
            Files.writeString(schema, SchemaPrinter.print(codec.schema()));
            formatter.configure(Map.of("value.schema.file", schema));
        } finally {
            Files.delete(schema);
        }
        printOurs();
        if (!line.toString(UTF_8).startsWith("{\"_version\"")) {
            throw new IllegalStateException("the formatter has printed " + line.toString(UTF_8));
        }
    }

    @Benchmark
    public int printOurs() {
        formatter.writeTo(next(), output);
        return line.size();
    }

    @Benchmark
    public int printBaseline() throws IOException {
        output.writeBytes(jackson.writeValueAsBytes(codec.decodeWithVersion(next().value())));
        output.write('\n');
        return line.size();
    }

    private ConsumerRecord<byte[], byte[]> next() {
        line.reset();
        index = index + 1 == records.size() ? 0 : index + 1;
        return records.get(index);
    }
}
