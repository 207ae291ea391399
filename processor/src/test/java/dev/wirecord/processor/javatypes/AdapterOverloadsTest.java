package dev.wirecord.processor.javatypes;

import static dev.wirecord.processor.fixture.Sources.source;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.wirecord.codec.MessageCodec;
import dev.wirecord.processor.fixture.Compilations;
import dev.wirecord.processor.fixture.CompiledCode;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Of an adapter's primitive and boxed overloads, the first decides the wire type, and the exact one converts the value. */
class AdapterOverloadsTest {

    private static final String TO_WIRE = "static long toWire(int value) { return 7; }";
    private static final String FROM_WIRE = "static int fromWire(long wire) { return 7; }";

    /** Each method that Java would call returns 7, and each other one returns 1. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "Integer | static long toWire(int v) { return 1; } static Long toWire(Integer v) { return 7L; }"
                        + FROM_WIRE + "|''",
                "int     | static Long toWire(Integer v) { return 1L; }" + TO_WIRE + FROM_WIRE + "|''",
                "Integer | static long toWire(int v) { return 1; } static int toWire(Integer v) { return 7; }"
                        + FROM_WIRE + "|''",
                "Integer | static long toWire(int v) { return 1; }" + FROM_WIRE
                        + "| static Long toWire(Integer v) { return 7L; }",
                "int     | static Integer fromWire(Long w) { return 1; }" + FROM_WIRE + TO_WIRE + "|''",
                "int     | static Integer fromWire(Long w) { return 1; }" + TO_WIRE + "|" + FROM_WIRE,
                "int     | static int fromWire(Long w) { return 1; } static short fromWire(long w) { return 7; }"
                        + TO_WIRE + "|''",
            })
    void theOverloadWithTheExactParameterIsCalled(String type, String own, String inherited) {
        assertConvertsToSeven(type, own, inherited);
    }

    @ParameterizedTest
    @CsvSource({
        "static String toWire(Integer v) { return \"1\"; }",
        "private static Long toWire(Integer v) { return 1L; }"
    })
    void anExactOverloadThatCannotReplaceTheFirstIsIgnored(String overload) {
        assertConvertsToSeven("Integer", TO_WIRE + FROM_WIRE + overload, "");
    }

    private static void assertConvertsToSeven(String type, String own, String inherited) {
        String declarations = """
                @KafkaMessage(type = MessageType.DATA, versions = "0", flexible = "none")
                public record Lease(@KafkaField(adapter = Hours.class) %s days) {}
                class Hours extends Base { %s }
                class Base { %s }
                """.formatted(type, own, inherited);
        MessageCodec<?> codec = CompiledCode.of(
                        Compilations.compile(List.of(), List.of(source("shop.Lease", declarations))))
                .codec("Lease");

        assertEquals("Lease[days=7]", codec.at(0).decode(new byte[Long.BYTES]).toString());
        assertEquals("0000000000000007", rewrite(codec, new byte[Long.BYTES]));
    }

    private static <T> String rewrite(MessageCodec<T> codec, byte[] bytes) {
        return HexFormat.of().formatHex(codec.at(0).encode(codec.at(0).decode(bytes)));
    }
}
