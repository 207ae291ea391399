package dev.wirecord.console;

import com.fasterxml.jackson.databind.JsonNode;
import dev.wirecord.json.internal.ConsoleLines;
import dev.wirecord.json.internal.JsonTexts;
import java.util.Set;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.jspecify.annotations.Nullable;

/** Parses a line that {@link LinePrinter} could have printed. */
final class LineParser {

    private static final Set<String> ENVELOPE = Set.of("partition", "offset", "timestamp", "headers", "key", "value");
    private static final Set<String> HEADER = Set.of("key", "value");

    private final String topic;
    private final Format keys;
    private final Format values;
    private final Format headerValues = new TextFormat();
    private final boolean isEnvelope;

    LineParser(ConsoleConfig config) {
        topic = config.topic();
        keys = config.format("key");
        values = config.format("value");
        // The input cannot decide this: a message may have the fields key and value.
        isEnvelope = config.flag("parse.key", config.hasSchema("key")) || config.flag("parse.headers", false);
    }

    ProducerRecord<byte[], byte[]> parse(String line) {
        JsonNode json = JsonTexts.parseAnyNumbers(line);
        if (!isEnvelope) {
            return new ProducerRecord<>(topic, values.parse(json));
        }
        // A missing value must not delete the key as a tombstone.
        if (!json.has("value")) {
            throw new IllegalArgumentException("expected an envelope such as {\"key\":..., \"value\":...}");
        }
        ConsoleLines.requireMembers(json, ENVELOPE, "the envelope");
        Long partition = number(json, "partition", Integer.MAX_VALUE);
        ProducerRecord<byte[], byte[]> record = new ProducerRecord<>(
                topic,
                partition == null ? null : partition.intValue(),
                number(json, "timestamp", Long.MAX_VALUE),
                member(json, "key", keys),
                member(json, "value", values));
        if (json.hasNonNull("headers")) {
            addHeaders(json.get("headers"), record);
        }
        return record;
    }

    private void addHeaders(JsonNode headers, ProducerRecord<byte[], byte[]> record) {
        String expected = "headers must be an array of objects with a string key and a value";
        if (!headers.isArray()) {
            throw new IllegalArgumentException(expected);
        }
        for (JsonNode header : headers) {
            if (!header.path("key").isTextual() || !header.has("value")) {
                throw new IllegalArgumentException(expected);
            }
            ConsoleLines.requireMembers(header, HEADER, "a header");
            record.headers().add(header.get("key").textValue(), headerValues.parse(header.get("value")));
        }
    }

    private static byte @Nullable [] member(JsonNode object, String name, Format format) {
        try {
            return object.has(name) ? format.parse(object.get(name)) : null;
        } catch (RuntimeException e) {
            throw new IllegalArgumentException(name + ": " + e.getMessage(), e);
        }
    }

    private static @Nullable Long number(JsonNode envelope, String name, long max) {
        if (!envelope.hasNonNull(name)) {
            return null;
        }
        JsonNode number = envelope.get(name);
        if (!number.isIntegralNumber()
                || !number.canConvertToLong()
                || number.longValue() < 0
                || number.longValue() > max) {
            throw new IllegalArgumentException(name + " must be an integer from 0 to " + max + ", but was " + number);
        }
        return number.longValue();
    }
}
