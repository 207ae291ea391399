package dev.wirecord.json;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.MessageType;
import dev.wirecord.codec.MessageCodec;
import dev.wirecord.error.MalformedMessageException;
import dev.wirecord.explain.FieldValues;
import dev.wirecord.explain.ValueReader;
import dev.wirecord.json.internal.BodyDecoder;
import dev.wirecord.json.internal.JsonStyle;
import dev.wirecord.json.internal.JsonTexts;
import dev.wirecord.json.internal.JsonWriter;
import dev.wirecord.json.internal.MessageForms;
import dev.wirecord.json.internal.StructValues;
import dev.wirecord.json.internal.VisibleText;
import dev.wirecord.logical.ValueLimits;
import dev.wirecord.schema.FieldSchema;
import dev.wirecord.schema.StructSchema;
import dev.wirecord.support.Seeds;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks the converters against the generated codec and against Jackson's trees, on seeded random values. */
class JsonPropertiesTest {

    private static final int VALUES = Seeds.count(150);

    @KafkaMessage(type = MessageType.DATA, versions = "0")
    record Entry(BigDecimal amount, Instant at) {}

    private final MessageCodec<Everything> codec = EverythingCodec.INSTANCE;
    private final WirecordJson<Everything> typed = WirecordJson.of(codec);
    private final SchemaJson bySchema = SchemaJson.of(codec.schema());

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void everyStyleReadsBackToEqualBytes(int version) {
        for (int seed = 0; seed < VALUES; seed++) {
            Everything value = Everything.random(new Random(seed));
            byte[] stored = codec.encodeWithVersion(value, version);
            String readable = typed.withReadableValues().toJson(value, version);

            assertEquals(readable, bySchema.withReadableValues().toJson(stored));
            assertFalse(readable.matches(".*\"(scale|seconds|key|value)\":.*"), readable);
            for (String json : List.of(
                    readable,
                    typed.toJson(value, version),
                    bySchema.withEnumNames().toJson(stored))) {
                assertEquals(value, typed.fromJson(json, version), json);
                assertArrayEquals(stored, bySchema.fromJson(json, version), json);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void theOrderOfMembersAndSetElementsDoesNotChangeTheBytes(int version) {
        for (int seed = 0; seed < VALUES; seed++) {
            Random random = new Random(seed);
            byte[] stored = codec.encodeWithVersion(Everything.random(random), version);
            SchemaJson json = random.nextBoolean() ? bySchema : bySchema.withReadableValues();

            String shuffled = JsonTexts.print(shuffle(JsonTexts.parse(json.toJson(stored)), random));

            assertArrayEquals(stored, json.fromJson(shuffled, version), shuffled);
        }
    }

    @Test
    void theDefaultOutputIsWhatJacksonPrintsForTheWireValues() {
        JsonWriter trees = new JsonWriter(codec.schema(), 1, /* recordsAsSize= */ false, /* enumNames= */ false);
        for (int seed = 0; seed < VALUES; seed++) {
            Everything value = Everything.random(new Random(seed));
            JsonNode tree = trees.write(ValueReader.read(
                    codec.schema(), 1, ByteBuffer.wrap(codec.at(1).encode(value))));

            assertEquals(VisibleText.ofJson(tree.toString()), typed.toJson(value, 1));
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void damagedBytesAreRejectedOrConvertedLikeTheCodecDoes(int version) {
        SchemaJson readable = bySchema.withReadableValues();
        int rejected = 0;
        for (int seed = 0; seed < VALUES * 4; seed++) {
            Random random = new Random(seed);
            byte[] stored = codec.encodeWithVersion(Everything.random(random), version);
            byte[] damaged = Arrays.copyOf(stored, seed % 8 == 0 ? random.nextInt(3, stored.length) : stored.length);
            damaged[random.nextInt(2, damaged.length)] = (byte) random.nextInt();
            Optional<Everything> decoded = unlessRejected(() -> codec.decodeWithVersion(damaged));

            Optional<byte[]> rewritten = unlessRejected(() -> readable.fromJson(readable.toJson(damaged), version));

            assertEquals(decoded, rewritten.map(codec::decodeWithVersion), "seed " + seed);
            rejected += decoded.isEmpty() ? 1 : 0;
        }
        assertTrue(rejected > VALUES / 2 && rejected < VALUES * 3.5, rejected + " rejected");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void theWireValuesForConnectAreThoseOfTheSchemaWalk(int version) {
        BodyDecoder decoder = new BodyDecoder(new MessageForms(codec.schema()), JsonStyle.WIRE);
        StructSchema body = codec.schema().body();
        for (int seed = 0; seed < VALUES * 4; seed++) {
            Random random = new Random(seed);
            byte[] stored = codec.encodeWithVersion(Everything.random(random), version);
            byte[] damaged = Arrays.copyOf(stored, seed % 8 == 0 ? random.nextInt(3, stored.length) : stored.length);
            damaged[random.nextInt(2, damaged.length)] = (byte) random.nextInt();
            ByteBuffer buffer = ByteBuffer.wrap(damaged, 2, damaged.length - 2);

            assertEquals(
                    unlessRejected(() -> plain(
                            body, ValueReader.read(codec.schema(), version, buffer, ValueLimits.NO_COUNT_LIMITS))),
                    unlessRejected(() ->
                            plain(body, decoder.readStored(damaged, version).body())),
                    "seed " + seed);
        }
    }

    /** Converts the result of either reader to nested lists, with every integer as a long and all text as bytes. */
    private static Object plain(StructSchema struct, Object wire) {
        if (wire instanceof List<?> elements) {
            return elements.stream().map(element -> plain(struct, element)).toList();
        }
        if (wire instanceof String text) {
            return StandardCharsets.UTF_8.encode(text);
        }
        if (!(wire instanceof FieldValues) && !(wire instanceof StructValues)) {
            return wire instanceof Number number && !(wire instanceof Double) ? (Object) number.longValue() : wire;
        }
        List<Object> parts = new ArrayList<>();
        for (FieldSchema field : struct.fields()) {
            parts.add(plain(
                    field.struct(),
                    wire instanceof FieldValues walked
                            ? walked.fields().getOrDefault(field.name(), "missing")
                            : ((StructValues) wire).getOrDefault(parts.size(), "missing")));
        }
        parts.add(wire instanceof FieldValues walked ? walked.unknownTags() : ((StructValues) wire).unknownTags());
        return parts;
    }

    @Test
    void decimalsAndInstantsHaveTheTextOfTheJdk() {
        WirecordJson<Entry> json = WirecordJson.of(Entry.class).withReadableValues();
        Random random = new Random(1);
        for (int i = 0; i < VALUES * 20; i++) {
            long number = random.nextLong() >> random.nextInt(Long.SIZE);
            Entry entry = new Entry(
                    BigDecimal.valueOf(number, random.nextInt(20)),
                    Instant.ofEpochMilli(random.nextBoolean() ? number : number / 60_000 * 60_000));

            String text = "{\"amount\":" + entry.amount().toPlainString() + ",\"at\":\"" + entry.at() + "\"}";
            assertEquals(text, json.toJson(entry, 0));
            assertEquals(entry, json.fromJson(text, 0));
        }
    }

    private static <T> Optional<T> unlessRejected(Supplier<T> conversion) {
        try {
            return Optional.of(conversion.get());
        } catch (MalformedMessageException | WirecordJsonException e) {
            return Optional.empty();
        }
    }

    private static JsonNode shuffle(JsonNode json, Random random) {
        if (json.isObject()) {
            List<Map.Entry<String, JsonNode>> members = new ArrayList<>(json.properties());
            Collections.shuffle(members, random);
            ObjectNode object = JsonNodeFactory.instance.objectNode();
            for (Map.Entry<String, JsonNode> member : members) {
                boolean isList = member.getKey().equals("holidays");
                object.set(member.getKey(), isList ? member.getValue() : shuffle(member.getValue(), random));
            }
            return object;
        }
        List<JsonNode> elements = new ArrayList<>();
        json.forEach(element -> elements.add(shuffle(element, random)));
        Collections.shuffle(elements, random);
        return json.isArray() ? JsonNodeFactory.instance.arrayNode().addAll(elements) : json;
    }
}
