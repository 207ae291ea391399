package dev.wirecord.kafka.entity;

import static dev.wirecord.kafka.entity.TestFrames.ENTITIES;
import static dev.wirecord.kafka.entity.TestFrames.REGISTRY;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.wirecord.conversation.ApiKeys;
import dev.wirecord.entity.Entity;
import dev.wirecord.entity.EntityMapper;
import dev.wirecord.schema.ArrayType;
import dev.wirecord.schema.EntityType;
import dev.wirecord.schema.FieldSchema;
import dev.wirecord.schema.FieldType;
import dev.wirecord.schema.MessageSchema;
import dev.wirecord.schema.MessageType;
import dev.wirecord.schema.ScalarType;
import dev.wirecord.schema.StructSchema;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.function.UnaryOperator;
import org.apache.kafka.common.message.ApiMessageType;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.ByteBufferAccessor;

/** One of the random messages of a schema and version. */
record Sample(MessageSchema schema, int version, int number) {

    long seed() {
        return new SplittableRandom(schema.name().hashCode() * 100_000L + version * 1000L + number).nextLong();
    }

    RandomMessage build(UnaryOperator<String> mapping) {
        return new RandomMessage(schema, version, seed(), mapping);
    }

    /** Returns false for ApiVersions responses, which pass unread. */
    boolean isParsed() {
        return isRequest() || schema.apiKey() != ApiKeys.API_VERSIONS;
    }

    List<Entity> list(ByteBuffer frame) {
        return isRequest() ? ENTITIES.list(frame) : ENTITIES.list(request(), frame);
    }

    ByteBuffer rename(ByteBuffer frame, UnaryOperator<String> mapping) {
        EntityMapper mapper = new EntityMapper() {
            @Override
            public String map(EntityType type, String name) {
                return mapping.apply(name);
            }

            @Override
            public boolean keepsTopicId(UUID id) {
                return mapping.apply(id.toString()) != null;
            }

            @Override
            public String mapPattern(Entity pattern) {
                return pattern.name().isEmpty()
                        ? ""
                        : mapping.apply(pattern.name().orElseThrow());
            }
        };
        return TestFrames.join(
                isRequest() ? ENTITIES.rename(frame, mapper) : ENTITIES.rename(request(), frame, mapper));
    }

    /** Parses a body, which kafka-clients must read to its last byte. */
    ApiMessage readWithKafkaClients(ByteBuffer body) {
        ApiMessage message = readStartWithKafkaClients(body);
        assertEquals(0, body.remaining(), this::toString);
        return message;
    }

    /** Parses a body, and leaves the position after it. */
    ApiMessage readStartWithKafkaClients(ByteBuffer body) {
        ApiMessageType api = ApiMessageType.fromApiKey((short) schema.apiKey());
        ApiMessage message = isRequest() ? api.newRequest() : api.newResponse();
        message.read(new ByteBufferAccessor(body), (short) version);
        return message;
    }

    byte[] rewriteWithKafkaClients(byte[] body) {
        return TestFrames.encode(readWithKafkaClients(ByteBuffer.wrap(body)), version);
    }

    /** Returns the string, uuid and bytes fields of this version, including arrays of them. */
    List<String> declaredFields() {
        return declaredFields(schema.body());
    }

    private List<String> declaredFields(StructSchema struct) {
        List<String> keys = new ArrayList<>();
        for (FieldSchema field : struct.fields()) {
            FieldType type = field.type() instanceof ArrayType array ? array.element() : field.type();
            if (!field.isPresent(version) || field.name().equals("ErrorMessage")) {
                continue;
            }
            if (type instanceof StructSchema nested) {
                keys.addAll(declaredFields(nested));
            } else if (type == ScalarType.STRING || type == ScalarType.UUID || type == ScalarType.BYTES) {
                keys.add(OtherFields.key(schema, struct, field));
            }
        }
        return keys;
    }

    boolean isRequest() {
        return schema.type() == MessageType.REQUEST;
    }

    /** Returns the request for a response, with a body only where Entities may read it. */
    private ByteBuffer request() {
        int apiKey = schema.apiKey();
        return apiKey == ApiKeys.FIND_COORDINATOR || apiKey == ApiKeys.JOIN_GROUP
                ? fullRequest()
                : TestFrames.header(apiKey, version);
    }

    ByteBuffer fullRequest() {
        MessageSchema request = REGISTRY.request(schema.apiKey()).schema();
        return new Sample(request, version, number).build(name -> name).frame();
    }

    @Override
    public String toString() {
        return schema.name() + " v" + version + ", sample " + number;
    }
}
