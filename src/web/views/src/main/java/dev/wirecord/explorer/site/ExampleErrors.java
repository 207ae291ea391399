package dev.wirecord.explorer.site;

import dev.wirecord.conversation.ApiKeys;
import dev.wirecord.conversation.KafkaError;
import dev.wirecord.schema.EntityType;
import dev.wirecord.schema.FieldHints;
import dev.wirecord.schema.FieldSchema;
import dev.wirecord.schema.MessageSchema;
import dev.wirecord.schema.ScalarType;
import dev.wirecord.schema.StructSchema;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the error codes of an example response. Every array element but the first fails, as does any struct that
 * reports only errors.
 */
final class ExampleErrors {

    private static final String PARTITION = "Partition";

    private final int version;
    private final KafkaError ofPartition;
    private final Set<String> asked = new HashSet<>();
    private final Set<EntityType> about = EnumSet.noneOf(EntityType.class);
    private final KafkaError general;

    /** Creates the errors of the response to a request, which is null if the API declares none. */
    ExampleErrors(@Nullable MessageSchema request, int version) {
        this.version = version;
        if (request != null) {
            collect(request.body());
        }
        this.general = request == null ? KafkaError.NONE : general(request);
        this.ofPartition = ofPartition(request == null ? MessageSchema.NO_API_KEY : request.apiKey());
    }

    /** Returns the error of a partition. Most APIs never go to its leader, but any can name an unknown one. */
    private static KafkaError ofPartition(int apiKey) {
        return switch (apiKey) {
            case ApiKeys.PRODUCE, ApiKeys.FETCH, ApiKeys.LIST_OFFSETS -> KafkaError.NOT_LEADER_OR_FOLLOWER;
            case ApiKeys.METADATA -> KafkaError.LEADER_NOT_AVAILABLE;
            default -> KafkaError.UNKNOWN_TOPIC_OR_PARTITION;
        };
    }

    private void collect(StructSchema struct) {
        for (FieldSchema field : struct.fields()) {
            if (field.isPresent(version)) {
                asked.add(field.name());
                about.add(field.entityType());
                if (field.struct() != null) {
                    collect(field.struct());
                }
            }
        }
    }

    private KafkaError general(MessageSchema request) {
        // The transaction coordinator handles a request that names both a transaction and a group.
        if (about.contains(EntityType.TRANSACTIONAL_ID)) {
            return KafkaError.CONCURRENT_TRANSACTIONS;
        }
        if (about.contains(EntityType.GROUP_ID)) {
            if (asked.stream().anyMatch(name -> name.startsWith("GenerationId"))) {
                return KafkaError.REBALANCE_IN_PROGRESS;
            }
            return asked.contains("MemberId") ? KafkaError.UNKNOWN_MEMBER_ID : KafkaError.NOT_COORDINATOR;
        }
        if (about.contains(EntityType.TOPIC_NAME)) {
            return request.name().startsWith("CreateTopics")
                    ? KafkaError.TOPIC_ALREADY_EXISTS
                    : KafkaError.UNKNOWN_TOPIC_OR_PARTITION;
        }
        return about.contains(EntityType.BROKER_ID)
                ? KafkaError.NOT_CONTROLLER
                : KafkaError.CLUSTER_AUTHORIZATION_FAILED;
    }

    /**
     * The error of a struct.
     *
     * @param element which element of its array it is, 0 for the first and for what is in no array
     */
    KafkaError of(StructSchema struct, int element) {
        if (struct.fields().stream().noneMatch(field -> isCode(field) && field.isPositional(version))) {
            return KafkaError.NONE;
        }
        if (element > 0) {
            return ofElement(struct);
        }
        boolean hasData = struct.fields().stream().anyMatch(field -> field.isPositional(version) && isData(field));
        return hasData ? KafkaError.NONE : general;
    }

    private KafkaError ofElement(StructSchema struct) {
        boolean isPartition = struct.name().contains(PARTITION)
                || struct.fields().stream().anyMatch(field -> field.name().startsWith(PARTITION));
        return isPartition ? ofPartition : general;
    }

    static boolean isCode(FieldSchema field) {
        return field.type() == ScalarType.INT16 && FieldHints.isErrorCode(field);
    }

    static boolean isMessage(FieldSchema field) {
        return field.type() == ScalarType.STRING && field.name().endsWith("ErrorMessage");
    }

    /** Whether a field tells what was asked for, which there is none of after an error. */
    boolean isData(FieldSchema field) {
        return switch (field.entityType()) {
            case TOPIC_NAME, GROUP_ID, TRANSACTIONAL_ID -> false;
            default ->
                !isCode(field)
                        && !isMessage(field)
                        && !asked.contains(field.name())
                        && !field.name().equals("ThrottleTimeMs")
                        && !field.name().startsWith(PARTITION);
        };
    }
}
