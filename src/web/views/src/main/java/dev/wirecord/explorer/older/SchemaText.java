package dev.wirecord.explorer.older;

import com.fasterxml.jackson.core.json.JsonReadFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.wirecord.schema.ArrayType;
import dev.wirecord.schema.EntityType;
import dev.wirecord.schema.FieldSchema;
import dev.wirecord.schema.FieldSchemaBuilder;
import dev.wirecord.schema.FieldType;
import dev.wirecord.schema.MessageSchema;
import dev.wirecord.schema.MessageType;
import dev.wirecord.schema.ScalarType;
import dev.wirecord.schema.StructSchema;
import dev.wirecord.schema.Versions;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/** Parses a Kafka message schema that is known to be valid. The processor has better errors for invalid ones. */
final class SchemaText {

    private static final JsonMapper MAPPER =
            JsonMapper.builder().enable(JsonReadFeature.ALLOW_JAVA_COMMENTS).build();

    private static final String ARRAY = "[]";

    private final JsonNode message;
    private final Map<String, JsonNode> commonStructs = new HashMap<>();

    private SchemaText(JsonNode message) {
        this.message = message;
        message.path("commonStructs")
                .forEach(struct -> commonStructs.put(struct.get("name").textValue(), struct));
    }

    /** The schema in a file; comments are left out. */
    static MessageSchema read(InputStream file) throws IOException {
        return new SchemaText(MAPPER.readTree(file)).schema();
    }

    private MessageSchema schema() {
        String name = message.get("name").textValue();
        List<String> listeners = StreamSupport.stream(message.path("listeners").spliterator(), false)
                .map(JsonNode::textValue)
                .toList();
        return new MessageSchema(
                name,
                MessageType.of(message.get("type").textValue()),
                message.path("apiKey").asInt(MessageSchema.NO_API_KEY),
                versions(message, "validVersions", Versions.NONE),
                versions(message, "flexibleVersions", Versions.NONE),
                listeners,
                message.path("latestVersionUnstable").asBoolean(),
                new StructSchema(name, Versions.ALL, fields(message)),
                "");
    }

    private static Versions versions(JsonNode json, String member, Versions otherwise) {
        return json.has(member) ? Versions.parse(json.get(member).textValue()) : otherwise;
    }

    private List<FieldSchema> fields(JsonNode struct) {
        List<FieldSchema> fields = new ArrayList<>();
        struct.path("fields").forEach(field -> fields.add(field(field)));
        return fields;
    }

    private FieldSchema field(JsonNode json) {
        String type = json.get("type").textValue();
        boolean isArray = type.startsWith(ARRAY);
        FieldType element = type(isArray ? type.substring(ARRAY.length()) : type, json);
        FieldSchemaBuilder field = FieldSchema.of(
                        json.get("name").textValue(), isArray ? new ArrayType(element) : element)
                .versions(versions(json, "versions", Versions.ALL))
                .nullable(versions(json, "nullableVersions", Versions.NONE))
                .ignorable(json.path("ignorable").asBoolean())
                .mapKey(json.path("mapKey").asBoolean())
                .zeroCopy(element == ScalarType.BYTES)
                .about(json.path("about").asText().strip().replaceAll("\\s+", " "));
        if (json.has("tag")) {
            field.tagged(json.get("tag").intValue(), versions(json, "taggedVersions", Versions.NONE));
        }
        if (json.has("flexibleVersions")) {
            field.flexible(versions(json, "flexibleVersions", Versions.NONE));
        }
        if (json.has("default")) {
            field.defaultText(json.get("default").asText());
        }
        Stream.of(EntityType.values())
                .filter(entity ->
                        entity.kafkaName().equals(json.path("entityType").asText()))
                .forEach(field::entityType);
        return field.build();
    }

    private FieldType type(String name, JsonNode field) {
        return Stream.of(ScalarType.values())
                .filter(scalar -> scalar.kafkaName().equals(name))
                .map(FieldType.class::cast)
                .findFirst()
                .orElseGet(() -> struct(name, field));
    }

    private StructSchema struct(String name, JsonNode field) {
        JsonNode common = commonStructs.get(name);
        return common == null
                ? new StructSchema(name, Versions.ALL, fields(field))
                : new StructSchema(name, versions(common, "versions", Versions.ALL), fields(common));
    }
}
