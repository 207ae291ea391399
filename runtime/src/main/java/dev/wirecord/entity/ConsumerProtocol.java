package dev.wirecord.entity;

import dev.wirecord.error.MalformedMessageException;
import dev.wirecord.plan.FrameCursor;
import dev.wirecord.plan.MessagePlan;
import dev.wirecord.schema.EntityType;
import dev.wirecord.schema.FieldSchema;
import dev.wirecord.schema.FieldSchemaBuilder;
import dev.wirecord.schema.MessageSchema;
import dev.wirecord.schema.MessageType;
import dev.wirecord.schema.ScalarType;
import dev.wirecord.schema.StructSchema;
import dev.wirecord.schema.Versions;
import java.util.List;

/**
 * The subscriptions and assignments of classic consumer groups, up to their last topic name. New versions only append
 * fields, so Kafka too reads an unknown version as the highest that it knows. The layouts are declared here, because a
 * registry without them must not let these names pass.
 */
final class ConsumerProtocol {

    static final String TYPE = "consumer";

    private static final StructSchema TOPIC_PARTITION = StructSchema.of(
            "TopicPartition",
            FieldSchema.of("Topic", ScalarType.STRING).entityType(EntityType.TOPIC_NAME),
            FieldSchema.array("Partitions", ScalarType.INT32));

    private static final MessageSchema SUBSCRIPTION = schema(
            "ConsumerProtocolSubscription",
            FieldSchema.array("Topics", ScalarType.STRING).entityType(EntityType.TOPIC_NAME),
            FieldSchema.of("UserData", ScalarType.BYTES).nullable("0+"),
            FieldSchema.array("OwnedPartitions", TOPIC_PARTITION).versions("1+"));

    private static final MessagePlan SUBSCRIPTION_V0 = new MessagePlan(SUBSCRIPTION, 0);
    private static final MessagePlan SUBSCRIPTION_V1 = new MessagePlan(SUBSCRIPTION, 1);

    private static final MessagePlan ASSIGNMENT = new MessagePlan(
            schema("ConsumerProtocolAssignment", FieldSchema.array("AssignedPartitions", TOPIC_PARTITION)), 0);

    private ConsumerProtocol() {}

    /** Reads the version prefix and returns the plan for what follows. */
    static MessagePlan readVersion(FrameCursor in, boolean isSubscription) {
        short version = in.readInt16();
        if (version < 0) {
            throw in.malformed("consumer protocol version must not be negative, but was " + version);
        }
        return !isSubscription ? ASSIGNMENT : version == 0 ? SUBSCRIPTION_V0 : SUBSCRIPTION_V1;
    }

    /**
     * Returns whether bytes of an undeclared protocol type begin like an assignment. Kafka cannot read topics from
     * bytes that fail this check.
     */
    static boolean isAssignment(FrameCursor bytes) {
        FrameCursor in = bytes.at(bytes.position());
        try {
            readVersion(in, false).body().fields().get(0).skip(in);
            return true;
        } catch (MalformedMessageException e) {
            return false;
        }
    }

    private static MessageSchema schema(String name, FieldSchemaBuilder... fields) {
        return new MessageSchema(
                name,
                MessageType.DATA,
                MessageSchema.NO_API_KEY,
                Versions.range(0, 1),
                Versions.NONE,
                List.of(),
                false,
                StructSchema.of(name, fields),
                "");
    }
}
