package dev.wirecord.jmh;

import dev.wirecord.jmh.value.CommonShape;
import dev.wirecord.jmh.value.Format;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Stream;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.infra.BenchmarkParams;

/** Measures events by name of common shapes beside Protobuf and Fory, each in a JVM in which all shapes are hot. */
@State(Scope.Thread)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
@Fork(jvmArgsPrepend = TopicValues.FORY_JVM_OPTION)
public class CommonShapes {

    @Param
    public CommonShape shape;

    /** How often the library serializes and deserializes every shape first. C2 compiles a method after about 15,000 calls. */
    @Param("20000")
    public int profile;

    private Format<?> format;

    @Setup(Level.Trial)
    public void setUp(BenchmarkParams params) {
        Function<CommonShape, Format<?>> library = switch (TopicValues.side(params)) {
            case "Protobuf" -> CommonShape::protobuf;
            case "Fory" -> CommonShape::fory;
            default -> CommonShape::serde;
        };
        // Creating a format already runs its codec, so 0 must create no other.
        if (profile > 0) {
            Format.warmUp(Stream.of(CommonShape.values()).map(library).toList(), profile);
        }
        format = library.apply(shape);
    }

    @Benchmark
    public byte[] serializeOurs() {
        return format.serialize();
    }

    @Benchmark
    public byte[] serializeProtobuf() {
        return format.serialize();
    }

    @Benchmark
    public byte[] serializeFory() {
        return format.serialize();
    }

    @Benchmark
    public Object deserializeOurs() {
        return format.deserializeFetched();
    }

    @Benchmark
    public Object deserializeProtobuf() {
        return format.deserializeFetched();
    }

    @Benchmark
    public Object deserializeFory() {
        return format.deserializeFetched();
    }
}
