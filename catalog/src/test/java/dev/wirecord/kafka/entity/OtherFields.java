package dev.wirecord.kafka.entity;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.wirecord.schema.FieldSchema;
import dev.wirecord.schema.MessageSchema;
import dev.wirecord.schema.StructSchema;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Arrays;
import java.util.Set;
import java.util.stream.Collectors;

/** The fields known to name no entity. Tests expect every other string, uuid and bytes field to name one. */
final class OtherFields {

    static final String FILE = "other-fields.txt";
    static final Set<String> ALL = read();

    private OtherFields() {}

    static String key(MessageSchema message, StructSchema struct, FieldSchema field) {
        return message.name() + " " + (struct.name().equals(message.body().name()) ? "" : struct.name() + ".")
                + field.name();
    }

    private static Set<String> read() {
        try (InputStream in = OtherFields.class.getResourceAsStream(FILE)) {
            return new String(in.readAllBytes(), UTF_8)
                    .lines()
                    .filter(line -> !line.startsWith("#"))
                    .map(line -> line.split(" ", -1))
                    .flatMap(words -> Arrays.stream(words).skip(1).map(field -> words[0] + " " + field))
                    .collect(Collectors.toUnmodifiableSet());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
