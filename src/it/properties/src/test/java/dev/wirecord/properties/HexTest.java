package dev.wirecord.properties;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.explorer.input.BytesText;
import dev.wirecord.explorer.input.InputException;
import dev.wirecord.explorer.input.InputReader;
import dev.wirecord.support.Repository;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Hex as tools print it, and hex and other pasted text that was changed. */
class HexTest {

    private static final InputReader READER = new InputReader(CodecRegistry.load());

    @Test
    void hexIsReadHoweverItIsPrinted() {
        Cases.check(3_000, each -> {
            byte[] bytes = new byte[1 + each.random().nextInt(70)];
            each.random().nextBytes(bytes);
            String text = print(bytes, each);
            text = each.random().nextBoolean() ? text.replace("\n", "\r\n") : text;
            each.input("the hex", text);
            assertArrayEquals(bytes, BytesText.read(text).bytes());
        });
    }

    @Test
    void changedHexIsReadOrRefused() {
        Cases.check(3_000, each -> {
            byte[] bytes = new byte[each.random().nextInt(70)];
            each.random().nextBytes(bytes);
            String changed = ChangedText.of(print(bytes, each), each.random());
            each.input("the hex", changed);
            try {
                each.measured(changed.length(), () -> READER.content(changed.getBytes(StandardCharsets.UTF_8)));
                each.measured(changed.length(), () -> BytesText.read(changed));
            } catch (InputException e) {
                // That is how it is refused.
            }
        });
    }

    @Test
    void pastedTextWithARepeatedPieceIsReadOrRejectedBeforeTheDeadline() throws IOException {
        ObjectMapper json = new ObjectMapper();
        List<String> texts = new ArrayList<>();
        for (String line : Files.readAllLines(Repository.path("src/web/views/src/test/resources/input-forms.jsonl"))) {
            texts.add(json.readTree(line).get("text").asText());
        }
        Cases.check(150, each -> {
            String changed = ChangedText.withRepeatedPiece(each.of(texts), each.random());
            each.input("the text", changed);
            try {
                each.beforeDeadline(() -> each.oneIn(2)
                        ? READER.unlessJson(changed)
                        : READER.content(changed.getBytes(StandardCharsets.UTF_8)));
            } catch (InputException e) {
                // That is how it is rejected.
            }
        });
    }

    private static String print(byte[] bytes, Case each) {
        return switch (each.random().nextInt(6)) {
            case 0 -> HexFormat.of().formatHex(bytes);
            case 1 ->
                HexFormat.ofDelimiter(each.of(List.of(" ", ":", ", ", "\n")))
                        .withUpperCase()
                        .formatHex(bytes);
            case 2 -> HexFormat.ofDelimiter(", ").withPrefix("0x").formatHex(bytes);
            case 3 -> xxd(bytes, each.of(List.of(8, 16, 32)));
            case 4 -> hexdump(bytes);
            default -> od(bytes);
        };
    }

    private static String xxd(byte[] bytes, int width) {
        StringBuilder dump = new StringBuilder();
        for (int at = 0; at < bytes.length; at += width) {
            String pairs = hex(bytes, at, width).replaceAll("(..) (..)", "$1$2");
            dump.append(String.format("%08x: %-" + width * 5 / 2 + "s %s%n", at, pairs, text(bytes, at, width)));
        }
        return dump.toString();
    }

    /** As {@code hexdump -C} prints them. */
    private static String hexdump(byte[] bytes) {
        StringBuilder dump = new StringBuilder();
        for (int at = 0; at < bytes.length; at += 16) {
            dump.append(String.format("%08x  %-48s  |%s|%n", at, hex(bytes, at, 16), text(bytes, at, 16)));
        }
        return dump + String.format("%08x%n", bytes.length);
    }

    /** As {@code od -A x -t x1} prints them. */
    private static String od(byte[] bytes) {
        StringBuilder dump = new StringBuilder();
        for (int at = 0; at < bytes.length; at += 16) {
            dump.append(String.format("%06x %s%n", at, hex(bytes, at, 16)));
        }
        return dump + String.format("%06x%n", bytes.length);
    }

    private static String hex(byte[] bytes, int from, int count) {
        return HexFormat.ofDelimiter(" ").formatHex(bytes, from, Math.min(bytes.length, from + count));
    }

    private static String text(byte[] bytes, int from, int count) {
        return new String(bytes, from, Math.min(count, bytes.length - from), StandardCharsets.ISO_8859_1)
                .replaceAll("[^ -~]", ".");
    }
}
