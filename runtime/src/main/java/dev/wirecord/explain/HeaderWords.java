package dev.wirecord.explain;

import dev.wirecord.codec.Api;
import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.frame.FailureFrame;
import dev.wirecord.schema.FieldSchema;
import dev.wirecord.schema.ScalarType;
import java.util.Locale;
import java.util.Map;

/** The words for headers, whose fields are known by other names than those of their schemas. */
final class HeaderWords implements Words {

    private static final String API_KEY = "request_api_key";

    private static final Map<String, String> REQUEST = Map.of(
            API_KEY,
            "selects the API by its key",
            "request_api_version",
            "selects the header and body layout",
            "correlation_id",
            "pairs this request with its response",
            "client_id",
            "the client.id config; never a compact string");

    private static final Map<String, String> RESPONSE =
            Map.of("correlation_id", "pairs this response with its request");

    private final CodecRegistry registry;
    private final Map<String, String> notes;

    private HeaderWords(CodecRegistry registry, Map<String, String> notes) {
        this.registry = registry;
        this.notes = notes;
    }

    static HeaderWords request(CodecRegistry registry) {
        return new HeaderWords(registry, REQUEST);
    }

    static HeaderWords response(CodecRegistry registry) {
        return new HeaderWords(registry, RESPONSE);
    }

    @Override
    public String name(FieldSchema field) {
        return field.name().replaceAll("(?<=[a-z])(?=[A-Z])", "_").toLowerCase(Locale.ROOT);
    }

    @Override
    public String note(FieldSchema field) {
        return notes.getOrDefault(name(field), "");
    }

    @Override
    public String meaning(FieldSchema field, Object value) {
        if (field.type() != ScalarType.INT16 || !name(field).equals(API_KEY)) {
            return "";
        }
        return registry.api((Short) value).map(Api::name).orElse("");
    }

    @Override
    public String unknownTag(String tag) {
        return notes.equals(RESPONSE) && tag.equals(String.valueOf(FailureFrame.TAG))
                ? "marks the call as failed: an error code and a message"
                : Words.super.unknownTag(tag);
    }

    @Override
    public String place() {
        return "the header";
    }
}
