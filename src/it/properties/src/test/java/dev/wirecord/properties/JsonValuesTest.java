package dev.wirecord.properties;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.testing.compile.Compilation;
import com.google.testing.compile.JavaFileObjects;
import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.codec.MessageCodec;
import dev.wirecord.conversation.ErrorResponses;
import dev.wirecord.conversation.KafkaError;
import dev.wirecord.explain.SmallestMessage;
import dev.wirecord.explorer.json.JsonTemplate;
import dev.wirecord.json.WirecordJson;
import dev.wirecord.testing.RoundTrip;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import javax.tools.JavaFileObject;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests {@code AsJson} fields with the processor, the lock and the tools that create values from a schema. */
@Tag("slow")
class JsonValuesTest {

    @Test
    void toolsCreateValuesThatTheCodecAccepts(@TempDir Path directory) throws Exception {
        Compilation compilation = Compilations.compile(source("""
                @KafkaMessage(apiKey = 1000, type = MessageType.REQUEST, versions = "0", flexible = "0+")
                record CallRequest(List<byte[]> results) {}

                @KafkaMessage(apiKey = 1000, type = MessageType.RESPONSE, versions = "0", flexible = "0+")
                record CallResponse(List<Result> results) {}

                record Result(
                        @Json Object value,
                        short errorCode,
                        @Json Map<String, Object> map,
                        @Json Set<JsonNode> nodes,
                        @Json Map<Object, Object> pairs,
                        @KafkaField(adapter = AsJson.class, tag = 0) Optional<Object> extra) {}
                """));
        URL jar = CompiledDeclarations.jar(compilation, directory.resolve("calls.jar"))
                .toUri()
                .toURL();
        try (URLClassLoader loader =
                new URLClassLoader(new URL[] {jar}, getClass().getClassLoader())) {
            CodecRegistry registry = CodecRegistry.load(loader);
            MessageCodec<?> codec = registry.response(1000, 0).codec();
            Object request = smallest(registry.request(1000, 0).codec());
            String expected =
                    "CallResponse[results=[Result[value={}, errorCode=%d, map={}, %s, extra=Optional.empty]]]";

            assertEquals(
                    expected.formatted(0, "nodes=[{}], pairs={{}={}}"),
                    smallest(codec).toString());
            assertEquals(
                    smallest(codec),
                    WirecordJson.of(codec)
                            .fromJson(JsonTemplate.of(codec.schema(), 0, true).toString(), 0));
            assertEquals(
                    expected.formatted(42, "nodes=[], pairs={}"),
                    new ErrorResponses(registry)
                            .create(request, 0, KafkaError.INVALID_REQUEST)
                            .orElseThrow()
                            .toString());
            RoundTrip.of(codec).check();
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            @KafkaField(adapter = LongText.class) String a | @Json JsonNode a            | text
            @Json Object a                                 | @Json Map<String, Object> a | json-object
            @Json List<JsonNode> a                         | @Json List<Object> a        | json-non-null
            """)
    void theLockRejectsATypeThatCannotReadStoredValues(
            String released, String edited, String meaning, @TempDir Path directory) {
        String lock = "-Awirecord.lock=" + directory.resolve("wire.lock");

        assertEquals(List.of(), Compilations.compile(message(released), lock).errors());
        assertError(meaning, Compilations.compile(message(edited), lock));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            @Json Map<String, ?> a                                            | Object or Map<String, Object> or JsonNode
            @KafkaField(adapter = AsJson.class, tag = 0) Object a             | empty bytes are not valid JSON
            @KafkaField(adapter = AsJson.class, defaultValue = "{}") Object a | its only valid default is "null"
            """)
    void invalidDeclarationsAreCompileErrors(String component, String reason) {
        assertError(reason, Compilations.compile(message(component)));
    }

    private static void assertError(String text, Compilation compilation) {
        assertEquals(1, compilation.errors().size(), compilation.errors()::toString);
        String message = compilation.errors().get(0).getMessage(Locale.ROOT);
        assertTrue(message.contains(text), message);
    }

    private static Object smallest(MessageCodec<?> codec) {
        return codec.at(0).decode(SmallestMessage.body(codec.schema(), 0));
    }

    private static List<JavaFileObject> message(String components) {
        return source("@KafkaMessage(type = MessageType.DATA, versions = \"0\", flexible = \"0+\") record Call("
                + components + ") {}");
    }

    private static List<JavaFileObject> source(String records) {
        return List.of(JavaFileObjects.forSourceString(
                "org.example.Calls", """
                package org.example;

                import com.fasterxml.jackson.databind.JsonNode;
                import dev.wirecord.annotation.*;
                import dev.wirecord.json.AsJson;
                import dev.wirecord.type.LongText;
                import java.util.*;

                public interface Calls { %s }
                """.formatted(records.replace("@Json", "@KafkaField(adapter = AsJson.class)"))));
    }
}
