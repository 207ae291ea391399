package dev.wirecord.net;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.conversation.Conversation;
import dev.wirecord.conversation.Exchange;
import dev.wirecord.conversation.RequestId;
import dev.wirecord.explain.FieldValues;
import dev.wirecord.explain.ValueWriter;
import dev.wirecord.frame.FrameBytes;
import dev.wirecord.record.RecordBatchBuilder;
import dev.wirecord.schema.ArrayType;
import dev.wirecord.schema.FieldSchema;
import dev.wirecord.schema.FieldType;
import dev.wirecord.schema.MessageSchema;
import dev.wirecord.schema.ScalarType;
import dev.wirecord.schema.StructSchema;
import dev.wirecord.schema.Versions;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import java.util.stream.Stream;

/** A request and a successful response with seeded values that guards act on: names, ids, addresses, secrets and batches. */
final class SeededExchange {

    static final String DENIED = "denied";
    static final String ALLOWED = "allowed";
    static final Map<UUID, String> TOPICS = Map.of(new UUID(1, 1), DENIED, new UUID(2, 2), ALLOWED);

    private final RequestId id;
    private final Random random;
    private final byte[] request;
    private final byte[] response;

    private SeededExchange(CodecRegistry registry, int apiKey, int version, int seed) {
        this.id = new RequestId(apiKey, version, seed);
        this.random = new Random((apiKey * 1_000L + version) * 1_000_003L + seed * 7_919L);
        this.request = frame(registry.request(apiKey).schema());
        this.response = frame(registry.response(apiKey).schema());
    }

    /** Returns exchanges for every version of an API. */
    static List<SeededExchange> of(CodecRegistry registry, int apiKey, int seeds) {
        List<SeededExchange> all = new ArrayList<>();
        Versions versions = registry.request(apiKey).versions();
        for (int version = versions.lowest(); version <= versions.highest(); version++) {
            for (int seed = 0; seed < seeds; seed++) {
                all.add(new SeededExchange(registry, apiKey, version, seed));
            }
        }
        return all;
    }

    RequestId id() {
        return id;
    }

    ByteBuffer request() {
        return ByteBuffer.wrap(request.clone());
    }

    ByteBuffer response() {
        return ByteBuffer.wrap(response.clone());
    }

    /** Returns the exchange as a proxy records it. */
    Exchange recorded() {
        Conversation conversation = new Conversation();
        Exchange exchange = conversation.request(request());
        if (exchange.expectsResponse()) {
            conversation.answer(exchange, response());
        }
        return exchange;
    }

    private byte[] frame(MessageSchema message) {
        byte[] body = ValueWriter.write(message, id.apiVersion(), struct(message.body()));
        return FrameBytes.of(message, id.apiVersion(), id.correlationId(), "app", body);
    }

    private FieldValues struct(StructSchema struct) {
        Map<String, Object> values = new HashMap<>();
        for (FieldSchema field : struct.fields()) {
            if (field.isPresent(id.apiVersion())) {
                values.put(field.name(), value(field.name(), field.type()));
            }
        }
        return new FieldValues(values, Collections.emptySortedMap());
    }

    private Object value(String name, FieldType type) {
        if (type instanceof StructSchema struct) {
            return struct(struct);
        }
        if (type instanceof ArrayType array) {
            return Stream.generate(() -> value(name, array.element()))
                    .limit(1 + random.nextInt(2))
                    .toList();
        }
        return switch ((ScalarType) type) {
            case BOOL -> random.nextBoolean();
            case INT8 -> (byte) code(name);
            case INT16 -> (short) (name.equals("Acks") ? random.nextInt(3) - 1 : 0);
            case UINT16, INT32 -> name.equals("Port") ? 9092 : random.nextInt(2);
            case UINT32, INT64 -> (long) random.nextInt(2);
            case FLOAT64 -> 1.5;
            case UUID -> random.nextInt(3) == 0 ? new UUID(1, 1) : new UUID(2, 2);
            case STRING -> string(name);
            case BYTES -> name.equals("RequestData") ? ByteBuffer.allocate(0) : consumerProtocol(name);
            case RECORDS ->
                new RecordBatchBuilder()
                        .append(1, null, UTF_8.encode("private"))
                        .build()
                        .buffer();
        };
    }

    /** Returns a valid key type, pattern type or resource type, which is mostly that of topics. */
    private int code(String name) {
        if (name.contains("PatternType")) {
            return 3 + random.nextInt(2);
        }
        return name.startsWith("ResourceType") ? (random.nextInt(4) == 0 ? 4 : 2) : random.nextInt(2);
    }

    private String string(String name) {
        if (name.equals("ProtocolType")) {
            return random.nextInt(4) == 0 ? "connect" : "consumer";
        }
        if ((name.equals("Name") || name.equals("Key")) && random.nextInt(3) == 0) {
            return random.nextBoolean() ? "ssl.key.password" : "errors.deadletterqueue.topic.name";
        }
        return entity();
    }

    private String entity() {
        return random.nextInt(3) == 0 ? DENIED : ALLOWED;
    }

    /** Returns version 0 of a consumer's assignment or subscription, which serves as any other bytes too. */
    private ByteBuffer consumerProtocol(String name) {
        byte[] topic = entity().getBytes(UTF_8);
        ByteBuffer bytes = ByteBuffer.allocate(64).putShort((short) 0).putInt(1);
        bytes.putShort((short) topic.length).put(topic);
        if (name.endsWith("Assignment")) {
            bytes.putInt(0);
        }
        return bytes.putInt(-1).flip();
    }

    @Override
    public String toString() {
        return id.toString();
    }
}
