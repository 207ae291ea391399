package dev.wirecord.explorer.input;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.json.internal.JsonTexts;
import dev.wirecord.support.Repository;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;

/** Checks a corpus of the forms in which users paste bytes. Each line has a {@code text} and its {@code bytes} in hex. */
class InputFormsTest {

    private static final List<JsonNode> FORMS = Repository.read("src/web/views/src/test/resources/input-forms.jsonl")
            .lines()
            .map(JsonTexts::parse)
            .toList();

    private final InputReader reader = new InputReader(CodecRegistry.load());

    @Test
    void readsEveryFormAsAnArgument() {
        assertReads(form -> true, text -> reader.text(text).bytes());
    }

    @Test
    void readsEveryFormFromAFile() {
        assertReads(
                form -> form.path("file").asBoolean(true),
                text -> reader.content(text.getBytes(StandardCharsets.UTF_8)).bytes());
    }

    private static void assertReads(Predicate<JsonNode> filter, Function<String, byte[]> parser) {
        assertTrue(FORMS.stream().anyMatch(filter));
        assertAll(FORMS.stream()
                .filter(filter)
                .map(form -> () -> assertEquals(
                        form.get("bytes").asText(),
                        hexOrError(parser, form.get("text").asText()),
                        form::toString)));
    }

    private static String hexOrError(Function<String, byte[]> parser, String text) {
        try {
            return HexFormat.of().formatHex(parser.apply(text));
        } catch (InputException e) {
            return String.valueOf(e.getMessage());
        }
    }
}
