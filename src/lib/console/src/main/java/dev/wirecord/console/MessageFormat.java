package dev.wirecord.console;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.wirecord.json.internal.BodyDecoder;
import dev.wirecord.json.internal.BodyEncoder;
import dev.wirecord.json.internal.JsonSource;
import dev.wirecord.json.internal.JsonStyle;
import dev.wirecord.json.internal.MessageForms;
import dev.wirecord.json.internal.MissingFields;
import dev.wirecord.schema.MessageSchema;
import dev.wirecord.schema.Versions;
import java.nio.ByteBuffer;
import java.util.function.Supplier;

/** A stored message: its readable JSON, with the version in the member {@code _version}. */
final class MessageFormat extends Format {

    private static final String VERSION = "_version";

    private final MessageSchema schema;
    private final Supplier<Versions> defaultRange;
    private final BodyDecoder decoder;
    private final BodyEncoder encoder;

    MessageFormat(MessageSchema schema, Supplier<Versions> defaultRange) {
        MessageForms forms = new MessageForms(schema);
        this.schema = schema;
        this.defaultRange = defaultRange;
        this.decoder = new BodyDecoder(forms, JsonStyle.READABLE);
        this.encoder = new BodyEncoder(forms, MissingFields.VERSIONED);
    }

    @Override
    String printContent(byte[] bytes) {
        String json;
        try {
            json = decoder.decodeStored(bytes);
        } catch (RuntimeException e) {
            return "{" + failure(e, bytes) + "}";
        }
        int version = ByteBuffer.wrap(bytes).getShort();
        try {
            // The decoder also prints values that codecs and the reader reject, such as an unknown enum code.
            encoder.encodeStored(JsonSource.of(json), Versions.range(version, version));
        } catch (RuntimeException e) {
            return "{" + failure(e, bytes) + "," + member(DECODED, json) + "}";
        }
        return "{" + member(VERSION, Integer.toString(version)) + (json.equals("{}") ? "" : ",") + json.substring(1);
    }

    private static String failure(RuntimeException error, byte[] bytes) {
        return member(ERROR, quote(String.valueOf(error.getMessage()))) + "," + base64Member(bytes);
    }

    @Override
    byte[] parseContent(JsonNode json) {
        JsonNode version = json instanceof ObjectNode object ? object.remove(VERSION) : null;
        return encoder.encodeStored(JsonSource.of(json), version == null ? defaultRange.get() : exactly(version));
    }

    private Versions exactly(JsonNode version) {
        if (!version.isInt()) {
            throw new IllegalArgumentException(VERSION + " must be an integer, but was " + version);
        }
        schema.requireVersion(version.intValue());
        return Versions.range(version.intValue(), version.intValue());
    }
}
