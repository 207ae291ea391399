package dev.wirecord.api;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.wirecord.codec.MessageCodec;
import dev.wirecord.json.WirecordJson;
import dev.wirecord.serde.WirecordSerde;
import dev.wirecord.serde.WirecordSerializer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** The files of one value in the {@code values} directory of a released program. */
record StoredValue(Path program, String name, String message, int version) {

    static final String TOPIC = "values";

    String fileName() {
        return name + "-v" + version;
    }

    Path schemaFile() {
        return program.resolve("schemas").resolve(message + ".json");
    }

    byte[] bytes() throws IOException {
        return Files.readAllBytes(file(".bin"));
    }

    String text(String extension) throws IOException {
        return Files.readString(file(extension)).strip();
    }

    <T> void assertMatchesBytes(MessageCodec<T> codec, Object expected) throws IOException {
        T value = codec.recordType().cast(expected);
        try (WirecordSerde<T> serde = WirecordSerde.of(codec, version)) {
            assertEquals(value, serde.deserializer().deserialize(TOPIC, bytes()), fileName());
            assertArrayEquals(bytes(), serde.serializer().serialize(TOPIC, value), fileName());
        }
        assertEquals(value, codec.decodeWithVersion(bytes()), fileName());
    }

    <T> void assertRangeKeepsBytes(MessageCodec<T> codec, String range) throws IOException {
        T value = codec.decodeWithVersion(bytes());
        assertArrayEquals(bytes(), WirecordSerializer.of(codec, range).serialize(TOPIC, value), fileName());
    }

    <T> void assertMatchesJson(MessageCodec<T> codec, Object expected) throws IOException {
        assertMatchesText(codec, expected, WirecordJson.of(codec), ".json");
        assertMatchesText(codec, expected, WirecordJson.of(codec).withEnumNames(), ".names.json");
    }

    <T> void assertMatchesReadableJson(MessageCodec<T> codec, Object expected) throws IOException {
        assertMatchesText(codec, expected, WirecordJson.of(codec).withReadableValues(), ".readable.json");
    }

    private <T> void assertMatchesText(MessageCodec<T> codec, Object expected, WirecordJson<T> writer, String extension)
            throws IOException {
        String name = fileName() + extension;
        assertEquals(expected, WirecordJson.of(codec).fromJson(text(extension), version), name);
        assertEquals(text(extension), writer.toJson(codec.recordType().cast(expected), version), name);
    }

    private Path file(String extension) {
        return program.resolve("values").resolve(fileName() + extension);
    }
}
