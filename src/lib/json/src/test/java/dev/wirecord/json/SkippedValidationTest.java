package dev.wirecord.json;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.wirecord.annotation.KafkaCode;
import dev.wirecord.annotation.KafkaEvent;
import dev.wirecord.error.KafkaCodecException;
import dev.wirecord.json.internal.BodyDecoder;
import dev.wirecord.json.internal.BodyEncoder;
import dev.wirecord.json.internal.JsonSource;
import dev.wirecord.json.internal.JsonStyle;
import dev.wirecord.json.internal.JsonTexts;
import dev.wirecord.json.internal.MessageForms;
import dev.wirecord.json.internal.MissingFields;
import dev.wirecord.schema.MessageSchema;
import java.io.IOException;
import java.math.BigInteger;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.DayOfWeek;
import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Checks that the encoder accepts all output of which the decoder says that it needs no validation. */
class SkippedValidationTest {

    private static final Path VECTORS = Path.of("src/test/resources/vectors");

    sealed interface Step {}

    @KafkaCode(0)
    record Start(int worker) implements Step {}

    @KafkaCode(1)
    record Stop() implements Step {}

    /** Has values whose output needs no validation until it is damaged. */
    @KafkaEvent(byName = false)
    record Usual(
            BigInteger count,
            Instant at,
            LocalTime cutoff,
            ZonedDateTime zoned,
            float weight,
            DayOfWeek day,
            Everything.Level level,
            Step step,
            Map<String, Integer> scores) {}

    /** Has one value at a time that is always validated, so that it does not hide the others. */
    @KafkaEvent(byName = false)
    record Unusual(@Nullable URI link, Set<Short> codes) {}

    private static final Usual USUAL = new Usual(
            BigInteger.valueOf(17),
            Instant.ofEpochSecond(1, 2),
            LocalTime.NOON,
            Instant.EPOCH.atZone(ZoneId.of("Asia/Tokyo")),
            0.5f,
            DayOfWeek.FRIDAY,
            Everything.Level.HIGH,
            new Start(1),
            Map.of("a", 0, "b", 1));

    @Test
    void usualValuesNeedNoValidation() {
        var codec = SkippedValidationTest_UsualCodec.INSTANCE;

        assertFalse(new BodyDecoder(new MessageForms(codec.schema()), JsonStyle.READABLE)
                .decodeWithVersion(codec.encodeWithVersion(USUAL, 1))
                .needsValidation());
    }

    @Test
    void everyChangeOfOneByteIsValidatedOrValid() {
        var usual = SkippedValidationTest_UsualCodec.INSTANCE;
        var unusual = SkippedValidationTest_UnusualCodec.INSTANCE;

        assertTrue(checkChanges(usual.schema(), usual.encodeWithVersion(USUAL, 1)) > 100);
        for (Unusual value :
                List.of(new Unusual(URI.create("a:b"), Set.of()), new Unusual(null, Set.of((short) 0, (short) 1)))) {
            checkChanges(unusual.schema(), unusual.encodeWithVersion(value, 1));
        }
    }

    @Test
    void changesOfTheFormatVectorsAreValidatedOrValid() throws IOException {
        int skipped = 0;
        for (String line : Files.readAllLines(VECTORS.resolve("vectors.jsonl"))) {
            JsonNode vector = JsonTexts.parse(line);
            MessageSchema schema =
                    SchemaFiles.read(VECTORS.resolve(vector.path("schema").asText() + ".json"));
            byte[] stored = HexFormat.of().parseHex(vector.path("hex").asText());
            skipped += checkChanges(schema, stored);
        }
        assertTrue(skipped > 1_000, skipped + " values needed no validation");
    }

    /** Changes each byte of the body in several ways, and returns how many of the results needed no validation. */
    private static int checkChanges(MessageSchema schema, byte[] stored) {
        MessageForms forms = new MessageForms(schema);
        BodyDecoder decoder = new BodyDecoder(forms, JsonStyle.READABLE);
        BodyEncoder encoder = new BodyEncoder(forms, MissingFields.VERSIONED);
        int skipped = 0;
        for (int at = Short.BYTES; at < stored.length; at++) {
            for (int replacement : new int[] {stored[at] - 1, stored[at] + 1, 0, 1, 0x20, 0x7f, 0x80, 0xff}) {
                byte[] changed = stored.clone();
                changed[at] = (byte) replacement;
                BodyDecoder.Text text;
                try {
                    text = decoder.decodeWithVersion(changed);
                } catch (KafkaCodecException e) {
                    continue;
                }
                if (!text.needsValidation()) {
                    int version = ByteBuffer.wrap(stored).getShort();
                    assertDoesNotThrow(() -> encoder.encodeCopy(JsonSource.of(text.json()), version), text.json());
                    skipped++;
                }
            }
        }
        return skipped;
    }
}
