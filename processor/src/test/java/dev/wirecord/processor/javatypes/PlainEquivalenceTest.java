package dev.wirecord.processor.javatypes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.testing.compile.JavaFileObjects;
import dev.wirecord.codec.MessageCodec;
import dev.wirecord.codec.VersionedCodec;
import dev.wirecord.error.KafkaCodecException;
import dev.wirecord.explain.SchemaPrinter;
import dev.wirecord.logical.LogicalType;
import dev.wirecord.processor.fixture.Compilations;
import dev.wirecord.processor.fixture.CompiledCode;
import dev.wirecord.processor.fixture.Folders;
import dev.wirecord.processor.fixture.RandomValues;
import dev.wirecord.processor.fixture.Values;
import dev.wirecord.schema.FieldSchema;
import dev.wirecord.schema.StructSchema;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A message or event with Java types has the same bytes as the plain message that is imported from its exported schema. */
@Tag("slow")
class PlainEquivalenceTest {

    private static final int SAMPLES = 30;
    private static final int MAX_SAMPLES = 10_000;

    private static CompiledCode typed;
    private static CompiledCode imported;

    private final Random random = new Random(20_301);

    @BeforeAll
    static void compile(@TempDir Path schemas) throws IOException {
        typed = CompiledCode.of(Compilations.compile(
                Compilations.STRICT,
                Stream.concat(
                                Stream.of(Folders.source(TypeCase.TYPES)),
                                cases().stream().map(TypeCase::source))
                        .toList()));
        for (MessageCodec<?> codec : typed.codecs()) {
            Files.writeString(schemas.resolve(codec.name() + ".json"), SchemaPrinter.print(codec.schema()));
        }
        imported = CompiledCode.of(Compilations.compile(
                List.of("-Xlint:all", "-Werror", "-Awirecord.schemas=" + schemas),
                List.of(JavaFileObjects.forSourceString(
                        "org.plain.package-info", "@dev.wirecord.annotation.KafkaSchemas package org.plain;"))));
    }

    static List<TypeCase> cases() {
        return Stream.concat(TypeCase.all().stream(), TypeCase.events().stream())
                .toList();
    }

    @ParameterizedTest
    @MethodSource("cases")
    void matchesThePlainMessage(TypeCase type) {
        MessageCodec<?> codec = typed.codec(type.name());
        MessageCodec<?> plain = imported.codec(type.name());
        for (int version = 0; version <= codec.versions().highest(); version++) {
            int encoded = 0;
            // The last version lacks a field, and accepts only the samples that have its default.
            for (int i = 0; i < SAMPLES || (encoded == 0 && i < MAX_SAMPLES); i++) {
                encoded += compare(type, codec, plain, version) ? 1 : 0;
            }
            assertNotEquals(0, encoded, "messages encoded in version " + version);
        }
    }

    @ParameterizedTest
    @MethodSource("cases")
    void importingKeepsTheLogicalTypes(TypeCase type) {
        assertEquals(
                logicalTypes(typed.codec(type.name()).schema().body()),
                logicalTypes(imported.codec(type.name()).schema().body()));
    }

    private static List<LogicalType> logicalTypes(StructSchema struct) {
        List<LogicalType> types = new ArrayList<>();
        for (FieldSchema field : struct.fields()) {
            types.add(LogicalType.of(field));
            if (field.struct() != null) {
                types.addAll(logicalTypes(field.struct()));
            }
        }
        return types;
    }

    /** Compares the codecs on one random message, and returns whether they accepted it. */
    private boolean compare(TypeCase type, MessageCodec<?> codec, MessageCodec<?> plain, int version) {
        Object message = sample(type, codec);
        String where = "v" + version + " " + message;
        PlainValues values = new PlainValues(type);
        Object plainMessage = values.map(message, plain.recordType());
        Optional<String> hex = encode(codec, version, message);
        if (values.hasReservedValue()) {
            assertTrue(hex.isEmpty() || TypeCase.isDropped("added", version), where);
            return false;
        }
        assertEquals(encode(plain, version, plainMessage), hex, where);
        hex.map(HexFormat.of()::parseHex).ifPresent(bytes -> {
            Object decoded = codec.at(version).decode(bytes);
            Values.assertSame(where, plain.at(version).decode(bytes), values.map(decoded, plain.recordType()));
            Stream.of(codec.recordType().getRecordComponents())
                    .filter(each -> !TypeCase.isDropped(each.getName(), version))
                    .forEach(each -> Values.assertSame(where, Values.get(each, message), Values.get(each, decoded)));
        });
        return hex.isPresent();
    }

    @ParameterizedTest
    @MethodSource("cases")
    void corruptBytesThrowOnlyCodecExceptions(TypeCase type) {
        MessageCodec<?> codec = typed.codec(type.name());
        for (int i = 0; i < SAMPLES; i++) {
            int version = i % 3;
            encode(codec, version, sample(type, codec))
                    .map(HexFormat.of()::parseHex)
                    .ifPresent(bytes -> corrupt(codec.at(version), bytes));
        }
    }

    private void corrupt(VersionedCodec<?> codec, byte[] bytes) {
        assertThrows(KafkaCodecException.class, () -> codec.decode(Arrays.copyOf(bytes, random.nextInt(bytes.length))));
        bytes[random.nextInt(bytes.length)] = (byte) (random.nextBoolean() ? random.nextInt() : random.nextInt(-1, 3));
        try {
            codec.decode(bytes);
        } catch (KafkaCodecException e) {
            assertTrue(e.getMessage().contains(codec.codec().name()), e.getMessage());
        }
    }

    private Object sample(TypeCase type, MessageCodec<?> codec) {
        return Values.record(
                codec.recordType(),
                component -> type.isNullable() && !component.getName().equals("rows") && random.nextInt(4) == 0
                        ? null
                        : new RandomValues(random).next(component.getGenericType()));
    }

    /** Returns the bytes as hex, or empty if the codec rejects the message. */
    private static <T> Optional<String> encode(MessageCodec<T> codec, int version, Object message) {
        T value = codec.recordType().cast(message);
        byte[] bytes;
        try {
            bytes = codec.at(version).encode(value);
        } catch (KafkaCodecException e) {
            return Optional.empty();
        }
        assertEquals(bytes.length, codec.at(version).size(value));
        return Optional.of(HexFormat.of().formatHex(bytes));
    }
}
