package dev.wirecord.kafka.entity;

import dev.wirecord.conversation.ApiKeys;
import dev.wirecord.explain.FieldValues;
import dev.wirecord.explain.ValueWriter;
import dev.wirecord.frame.FrameBytes;
import dev.wirecord.schema.ArrayType;
import dev.wirecord.schema.FieldSchema;
import dev.wirecord.schema.FieldType;
import dev.wirecord.schema.MessageSchema;
import dev.wirecord.schema.ScalarType;
import dev.wirecord.schema.StructSchema;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.UnaryOperator;
import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor.Assignment;
import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor.Subscription;
import org.apache.kafka.clients.consumer.internals.ConsumerProtocol;
import org.apache.kafka.common.TopicPartition;

/**
 * A seeded random message, built without field plans. The same seed with another mapping gives the message that
 * renaming must produce.
 */
final class RandomMessage {

    private static final Object DROPPED = new Object();

    /** The field of each name and topic id in the message, by its text. All texts differ. */
    final Map<String, String> entities = new LinkedHashMap<>();

    /** The fields of {@link OtherFields} that have a value. */
    final Set<String> otherFields = new TreeSet<>();

    /** The body, or null if an entity was dropped that is in no list. */
    final byte[] body;

    private final MessageSchema message;
    private final int version;
    private final Random random;
    private final UnaryOperator<String> mapping;

    /** The mapping gets names and the text of topic ids, and returns null to drop them. */
    RandomMessage(MessageSchema message, int version, long seed, UnaryOperator<String> mapping) {
        this.message = message;
        this.version = version;
        this.random = new Random(seed);
        this.mapping = mapping;
        this.body = struct(message.body()) instanceof FieldValues values
                ? ValueWriter.write(message, version, values)
                : null;
    }

    ByteBuffer frame() {
        return ByteBuffer.wrap(FrameBytes.of(message, version, 7, "c", body));
    }

    private Object struct(StructSchema struct) {
        Map<String, Object> values = new HashMap<>();
        // A topic's name and id get the same number, so that a mapping can treat them alike.
        int number = random.nextInt(1_000_000);
        for (FieldSchema field : struct.fields()) {
            if (field.isPresent(version)) {
                boolean isNull = field.isNullable(version) && random.nextInt(6) == 0;
                String key = OtherFields.key(message, struct, field);
                values.put(field.name(), isNull ? null : value(field, field.type(), key, number));
            }
        }
        SortedMap<Integer, ByteBuffer> unknownTags = new TreeMap<>();
        if (message.isFlexible(version) && random.nextInt(4) == 0) {
            unknownTags.put(100 + random.nextInt(100), bytes(200));
        }
        return values.containsValue(DROPPED) ? DROPPED : new FieldValues(values, unknownTags);
    }

    private Object value(FieldSchema field, FieldType type, String key, int number) {
        if (type instanceof StructSchema struct) {
            return struct(struct);
        }
        if (type instanceof ArrayType array) {
            List<Object> elements = new ArrayList<>();
            for (int i = random.nextInt(4); i > 0; i--) {
                elements.add(value(field, array.element(), key, random.nextInt(1_000_000)));
            }
            elements.removeIf(DROPPED::equals);
            return elements;
        }
        return switch ((ScalarType) type) {
            case BOOL -> random.nextBoolean();
            case INT8 -> (byte) code(field.name());
            case INT16 -> (short) random.nextInt(150);
            case UINT16 -> random.nextInt(1 << 16);
            case INT32 -> random.nextInt();
            case UINT32 -> Integer.toUnsignedLong(random.nextInt());
            case INT64 -> random.nextLong();
            case FLOAT64 -> random.nextDouble();
            case RECORDS -> bytes(random.nextInt(20) == 0 ? 20_000 : 2000);
            case UUID -> uuid(key, number);
            case STRING -> string(key, number);
            case BYTES -> isOther(key) ? bytes(200) : consumerProtocol(key);
        };
    }

    private int code(String field) {
        boolean isAcl = message.name().contains("Acls");
        if (field.startsWith("ResourceType")) {
            return isAcl ? List.of(2, 3, 5).get(random.nextInt(3)) : random.nextBoolean() ? 2 : 32;
        }
        return field.equals("KeyType") ? random.nextInt(2) : isAcl ? 3 + random.nextInt(2) : random.nextInt();
    }

    private boolean isOther(String key) {
        if (OtherFields.ALL.contains(key)) {
            otherFields.add(key);
            return true;
        }
        // Version 0 lists only client metrics.
        return key.matches(".*[ .]ErrorMessage") || (message.apiKey() == ApiKeys.LIST_CONFIG_RESOURCES && version == 0);
    }

    private Object uuid(String key, int number) {
        UUID id = new UUID(random.nextLong(), number);
        return isOther(key) || map(key, id.toString()) != null ? id : DROPPED;
    }

    private Object string(String key, int number) {
        // Lengths around 127 make compact length prefixes grow.
        String text = "\u00e9".repeat(random.nextInt(5) == 0 ? 45 + random.nextInt(15) : 0) + "n" + random.nextInt()
                + "-" + Integer.toHexString(number);
        if (isOther(key)) {
            return key.endsWith("ProtocolType") ? "consumer" : text;
        }
        String mapped = map(key, text);
        return mapped == null ? DROPPED : mapped;
    }

    private String map(String key, String text) {
        entities.put(text, key);
        return mapping.apply(text);
    }

    private ByteBuffer consumerProtocol(String key) {
        short protocolVersion = (short) random.nextInt(4);
        boolean isAssignment = key.endsWith("Assignment");
        ByteBuffer userData = random.nextBoolean() ? null : bytes(100);
        List<TopicPartition> partitions = isAssignment || protocolVersion > 0
                ? topic(key).stream().map(topic -> new TopicPartition(topic, 3)).toList()
                : List.of();
        return isAssignment
                ? ConsumerProtocol.serializeAssignment(new Assignment(partitions, userData), protocolVersion)
                : ConsumerProtocol.serializeSubscription(
                        new Subscription(topic(key), userData, partitions), protocolVersion);
    }

    private List<String> topic(String key) {
        return string(key, random.nextInt(1_000_000)) instanceof String name ? List.of(name) : List.of();
    }

    private ByteBuffer bytes(int maxLength) {
        byte[] bytes = new byte[random.nextInt(maxLength)];
        random.nextBytes(bytes);
        return ByteBuffer.wrap(bytes);
    }
}
