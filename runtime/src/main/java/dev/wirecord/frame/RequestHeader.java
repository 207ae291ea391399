package dev.wirecord.frame;

import dev.wirecord.codec.MessageCodec;
import dev.wirecord.error.InvalidValueException;
import dev.wirecord.type.TaggedFields;
import java.util.Objects;

/**
 * The header of a request.
 *
 * @param requestApiKey the key of the API that is called
 * @param requestApiVersion the version of the API that is called
 * @param correlationId a number that the client chooses and the response repeats
 * @param clientId the name that the client gives itself; may be null
 * @param taggedFields the tagged fields of the header; Kafka does not define any yet
 */
public record RequestHeader(
        short requestApiKey, short requestApiVersion, int correlationId, String clientId, TaggedFields taggedFields) {

    /** Reads and writes the header in its versions 0 to 2; {@link HeaderVersions} says which one a request has. */
    public static final MessageCodec<RequestHeader> CODEC = new RequestHeaderCodec();

    /** Rejects null for the tagged fields; a header without any has {@link TaggedFields#EMPTY}. */
    public RequestHeader {
        Objects.requireNonNull(taggedFields, "taggedFields");
    }

    /**
     * A header without tagged fields.
     *
     * @throws InvalidValueException when key or version is not an int16
     */
    public RequestHeader(int requestApiKey, int requestApiVersion, int correlationId, String clientId) {
        this(int16(requestApiKey), int16(requestApiVersion), correlationId, clientId, TaggedFields.EMPTY);
    }

    private static short int16(int value) {
        if (value != (short) value) {
            throw new InvalidValueException("API key and version must be int16, but one was " + value);
        }
        return (short) value;
    }
}
