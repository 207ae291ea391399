package dev.wirecord.jmh;

import dev.wirecord.jmh.value.Format;
import dev.wirecord.jmh.value.Shape;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;

/** Version-prefixed values to and from {@code byte[]}, beside the generated classes of Protobuf and Avro. */
@State(Scope.Thread)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
public class TopicValues {

    @Param
    public Shape shape;

    /** How often each library encodes and decodes every shape first, so that it is not compiled for one alone. */
    @Param("2000")
    public int profile;

    private Shape.Formats formats;

    @Setup(Level.Trial)
    public void setUp() throws IOException {
        List<Format<?, ?>> all = new ArrayList<>();
        for (Shape other : Shape.values()) {
            Shape.Formats each = other.formats();
            all.addAll(List.of(each.ours(), each.protobuf(), each.avro()));
        }
        for (int i = 0; i < profile; i++) {
            for (Format<?, ?> format : all) {
                format.encode();
                format.decode();
            }
        }
        formats = shape.formats();
    }

    @Benchmark
    public byte[] encodeOurs() throws IOException {
        return formats.ours().encode();
    }

    @Benchmark
    public byte[] encodeProtobuf() throws IOException {
        return formats.protobuf().encode();
    }

    @Benchmark
    public byte[] encodeAvro() throws IOException {
        return formats.avro().encode();
    }

    @Benchmark
    public Object decodeOurs() throws IOException {
        return formats.ours().decode();
    }

    @Benchmark
    public Object decodeProtobuf() throws IOException {
        return formats.protobuf().decode();
    }

    @Benchmark
    public Object decodeAvro() throws IOException {
        return formats.avro().decode();
    }
}
