package dev.wirecord.processor.lock;

import static dev.wirecord.processor.fixture.Sources.source;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.codec.MessageCodec;
import dev.wirecord.support.Page;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import javax.tools.JavaFileObject;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A new field of a custom API that has {@code @Nullable} must be able to hold null. */
class NewNullableFieldsTest extends AdviceFixture {

    private static JavaFileObject request(String components, String nested) {
        return withAnnotation(
                "@KafkaMessage(apiKey = 1000, name = 'OrderRequest')",
                components,
                "@interface Nullable {} public enum Speed { #0 STANDARD } public record Gate(int number) {}" + nested);
    }

    @ParameterizedTest
    @ValueSource(strings = {"String", "Integer", "UUID", "Instant", "Speed", "List<String>", "Gate"})
    void theAdviceOfTheOnlyDiagnosticCarriesNull(String type) throws Exception {
        String component = "@Nullable " + type + " value";

        String log = clean("-proc:only").compile(request(component, ""));

        assertEquals(List.of("NullUnstated"), Page.matches("(?:error|Note): \\[(\\w+)]", log));
        assertFalse(Files.exists(lock()));
        MessageCodec<Object> codec = compile(request(Page.code(log).getFirst() + " " + component, ""));
        Object withNull = create(codec, (Object) null);
        assertEquals(withNull, pass(withNull, codec, codec));
    }

    @Test
    void aNewTaggedFieldIsNullInOldRequests() throws Exception {
        MessageCodec<Object> old = compile(request("int id", ""));
        String log = clean("-proc:only").compile(request("int id, @(tag = 0) @Nullable String note", ""));

        MessageCodec<Object> next =
                compile(request("int id, " + Page.code(log).getFirst() + " @Nullable String note", ""));

        assertEquals(create(next, 7, null), pass(create(old, 7), old, next));
        assertEquals(create(old, 7), pass(create(next, 7, null), next, old));
    }

    @Test
    void aLockedFieldGetsOnlyANoteAlsoInANewMessage() throws IOException {
        edit(request("String note, Integer floor", ""));
        JavaFileObject other =
                source("shop.PutRequest", "@KafkaMessage(apiKey = 1001) record PutRequest(Order order) {}");

        String log = clean("-proc:only").compile(request("@Nullable String note, Integer floor", ""), other);

        assertTrue(log.contains("Note: [NullableIdle] note"), log);
        assertFalse(log.contains("error"), log);
    }
}
