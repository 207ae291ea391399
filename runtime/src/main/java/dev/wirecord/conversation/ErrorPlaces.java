package dev.wirecord.conversation;

import static dev.wirecord.conversation.KafkaError.FETCH_SESSION_ID_NOT_FOUND;
import static dev.wirecord.conversation.KafkaError.FETCH_SESSION_TOPIC_ID_ERROR;
import static dev.wirecord.conversation.KafkaError.INVALID_FETCH_SESSION_EPOCH;
import static dev.wirecord.conversation.KafkaError.INVALID_SHARE_SESSION_EPOCH;
import static dev.wirecord.conversation.KafkaError.SHARE_SESSION_LIMIT_REACHED;
import static dev.wirecord.conversation.KafkaError.SHARE_SESSION_NOT_FOUND;

import dev.wirecord.schema.FieldHints;
import dev.wirecord.schema.FieldSchema;
import dev.wirecord.schema.MessageSchema;
import dev.wirecord.schema.ScalarType;
import dev.wirecord.schema.StructSchema;
import java.util.Map;
import java.util.Set;

/** Knows where a response has the code of an error in one version: at its top, in its elements, or in both. */
final class ErrorPlaces {

    /** Has the code at the top and in the elements, because some clients look in one place and some in the other. */
    private static final Set<Integer> IN_BOTH =
            Set.of(ApiKeys.METADATA, ApiKeys.ELECT_LEADERS, ApiKeys.ALTER_PARTITION_REASSIGNMENTS);

    /** Clients only log a code at the top, and then skip the elements, unless it is one of these. */
    private static final Map<Integer, Set<KafkaError>> SESSION_ERRORS = Map.of(
            ApiKeys.FETCH,
            Set.of(FETCH_SESSION_ID_NOT_FOUND, INVALID_FETCH_SESSION_EPOCH, FETCH_SESSION_TOPIC_ID_ERROR),
            ApiKeys.SHARE_FETCH,
            Set.of(SHARE_SESSION_NOT_FOUND, INVALID_SHARE_SESSION_EPOCH, SHARE_SESSION_LIMIT_REACHED));

    private final int version;
    private final boolean atTop;
    private final boolean inElements;

    ErrorPlaces(MessageSchema response, int version, KafkaError error) {
        this.version = version;
        boolean isSound = error == KafkaError.NONE;
        Set<KafkaError> heeded = SESSION_ERRORS.get(response.apiKey());
        this.atTop = hasCode(response.body()) && (isSound || heeded == null || heeded.contains(error));
        this.inElements = isSound || !atTop || IN_BOTH.contains(response.apiKey());
    }

    boolean atTop() {
        return atTop;
    }

    boolean inElements() {
        return inElements;
    }

    /** Whether the version has the field, and it is not about the error. */
    boolean isData(FieldSchema field) {
        return field.isPositional(version) && !isCode(field) && !isMessage(field);
    }

    /** Whether the field is the code of the struct that it is in. A code in a tag section is about a detail of it. */
    boolean isCode(FieldSchema field) {
        // Overwriting the keys of a Map<KafkaError, V> would make them duplicates.
        boolean isKey = field.mapKey() && FieldHints.isKafkaError(field);
        return FieldHints.isErrorCode(field) && !isKey && field.isPositional(version);
    }

    /** Whether the field is a text about the error. */
    boolean isMessage(FieldSchema field) {
        return field.type() == ScalarType.STRING
                && field.name().endsWith("ErrorMessage")
                && field.isPositional(version);
    }

    boolean isNullable(FieldSchema field) {
        return field.isNullable(version);
    }

    /** Whether the struct has a code of its own. */
    boolean hasCode(StructSchema struct) {
        return struct.fields().stream().anyMatch(this::isCode);
    }

    /** Whether the parts of the field have codes, or parts that do. */
    boolean leadsToCode(FieldSchema field) {
        StructSchema struct = field.struct();
        return struct != null
                && field.isPositional(version)
                && (hasCode(struct) || struct.fields().stream().anyMatch(this::leadsToCode));
    }
}
