package dev.wirecord.console;

import com.fasterxml.jackson.databind.JsonNode;
import dev.wirecord.json.internal.BodyDecoder;
import dev.wirecord.json.internal.BodyEncoder;
import dev.wirecord.json.internal.ConsoleLines;
import dev.wirecord.json.internal.JsonSource;
import dev.wirecord.json.internal.JsonStyle;
import dev.wirecord.json.internal.MessageForms;
import dev.wirecord.json.internal.MissingFields;
import dev.wirecord.schema.MessageSchema;
import dev.wirecord.schema.Versions;
import java.nio.ByteBuffer;
import java.util.OptionalInt;
import java.util.function.Supplier;

/** A stored message: its readable JSON, with the version in the member {@code _version}. */
final class MessageFormat extends Format {

    private final Supplier<Versions> defaultRange;
    private final BodyDecoder decoder;
    private final BodyEncoder encoder;

    MessageFormat(MessageSchema schema, Supplier<Versions> defaultRange) {
        MessageForms forms = new MessageForms(schema);
        this.defaultRange = defaultRange;
        this.decoder = new BodyDecoder(forms, JsonStyle.READABLE);
        this.encoder = new BodyEncoder(forms, MissingFields.VERSIONED);
    }

    @Override
    String printContent(byte[] bytes) {
        String json;
        try {
            json = decoder.decodeWithVersion(bytes);
        } catch (RuntimeException e) {
            return "{" + failure(e, bytes) + "}";
        }
        try {
            // The decoder also prints values that codecs and the reader reject, such as an unknown enum code.
            encoder.encodeCopy(JsonSource.of(json), ByteBuffer.wrap(bytes).getShort());
        } catch (RuntimeException e) {
            return "{" + failure(e, bytes) + "," + member(ConsoleLines.DECODED, decoder.decodeStored(bytes)) + "}";
        }
        return json;
    }

    private static String failure(RuntimeException error, byte[] bytes) {
        return member(ConsoleLines.ERROR, ConsoleLines.quote(String.valueOf(error.getMessage()))) + ","
                + base64Member(bytes);
    }

    @Override
    byte[] parseContent(JsonNode json) {
        OptionalInt version = ConsoleLines.version(json);
        return version.isPresent()
                ? encoder.encodeCopy(JsonSource.of(json), version.getAsInt())
                : encoder.encodeStored(JsonSource.of(json), defaultRange.get());
    }
}
