package dev.wirecord.processor.javatypes;

import com.google.testing.compile.Compilation;
import dev.wirecord.codec.MessageCodec;
import dev.wirecord.processor.fixture.Compilations;
import dev.wirecord.processor.fixture.CompiledCode;
import dev.wirecord.processor.fixture.RandomValues;
import dev.wirecord.processor.fixture.Sources;
import dev.wirecord.processor.fixture.Values;
import dev.wirecord.schema.MessageSchema;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.tools.JavaFileObject;

/** Compiles a flexible message {@code M} together with top-level types in the same file. */
final class Snippets {

    private Snippets() {}

    static Compilation compile(String components, String types, JavaFileObject... others) {
        return compileAs("org.example.M", components, types, others);
    }

    static Compilation compileAs(String className, String components, String types, JavaFileObject... others) {
        JavaFileObject source = Sources.source(className, TypeCase.IMPORTS + """
                @KafkaMessage(type = MessageType.DATA, versions = "0-1", flexible = "0+", adapters = {dev.wirecord.type.MillisInstant.class, dev.wirecord.type.MillisDuration.class})
                record M(%s) {}
                %s
                """.formatted(components, types));
        return Compilations.compile(
                List.of("-Xlint:all,-auxiliaryclass", "-Werror"),
                Stream.concat(Stream.of(source), Stream.of(others)).toList());
    }

    /** Round-trips random values through the compiled message, and returns its schema. */
    static MessageSchema roundTrip(Compilation compilation) {
        return roundTrip(CompiledCode.of(compilation).codec("M"));
    }

    private static <T> MessageSchema roundTrip(MessageCodec<T> codec) {
        RandomValues values = new RandomValues(new Random(3));
        for (int i = 0; i < 20; i++) {
            T message = codec.recordType().cast(values.next(codec.recordType()));
            Values.assertSame("M", message, codec.at(1).decode(codec.at(1).encode(message)));
        }
        return codec.schema();
    }

    /** Formats a template for each of the space-separated names, with the name and its index. */
    static String each(String names, String template) {
        String[] split = names.split(" ", -1);
        return IntStream.range(0, split.length)
                .mapToObj(i -> template.formatted(split[i], i))
                .collect(Collectors.joining());
    }
}
