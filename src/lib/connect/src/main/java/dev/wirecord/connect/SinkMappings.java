package dev.wirecord.connect;

import dev.wirecord.explain.FieldValues;
import dev.wirecord.json.internal.JsonNames;
import dev.wirecord.logical.Layouts;
import dev.wirecord.logical.LogicalType;
import dev.wirecord.logical.LogicalType.Kind;
import dev.wirecord.schema.ArrayType;
import dev.wirecord.schema.DefaultValues;
import dev.wirecord.schema.FieldSchema;
import dev.wirecord.schema.MessageSchema;
import dev.wirecord.schema.ScalarType;
import dev.wirecord.schema.StructSchema;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;

/**
 * Maps all versions of a message to one Connect schema. No Connect schema has a default value, because {@code Struct.get}
 * would return it in place of a stored null.
 */
final class SinkMappings {

    private final MessageSchema message;
    private final ScalarMappings scalars;
    private final boolean keepsUnknownTags;

    SinkMappings(MessageSchema message, ConverterConfig config) {
        this.message = message;
        this.scalars = new ScalarMappings(config);
        this.keepsUnknownTags = config.keepsUnknownTags();
    }

    Mapping body() {
        // Sinks that check schema compatibility require a version.
        SchemaBuilder builder =
                SchemaBuilder.struct().version(message.versions().highest());
        return struct(builder, message.body(), LogicalType.PLAIN, /* isOptional= */ false);
    }

    private Mapping struct(SchemaBuilder builder, StructSchema struct, LogicalType type, boolean isOptional) {
        List<StructConversion.Member> members = new ArrayList<>();
        for (FieldSchema field : struct.fields()) {
            // Sinks such as JDBC can add a column only if it is optional.
            boolean isAdded = field.hasTag() || !field.versions().contains(message.versions());
            Mapping mapping = field(field, isAdded);
            builder.field(JsonNames.of(field), mapping.schema());
            members.add(new StructConversion.Member(field, mapping));
        }
        if (keepsUnknownTags && !struct.flexible(message.flexible()).isNone()) {
            builder.field(StructConversion.UNKNOWN_TAGS, StructConversion.UNKNOWN_TAGS_SCHEMA);
        }
        Schema schema = Mapping.build(builder.name(struct.name()), isOptional);
        return new Mapping(schema, new StructConversion(schema, members, type)::convert);
    }

    private Mapping field(FieldSchema field, boolean isForcedOptional) {
        LogicalType type = LogicalType.of(field);
        boolean isOptional =
                isForcedOptional || !field.nullable().isNone() || !type.absent().isEmpty();
        if (field.type() instanceof ArrayType) {
            return type.kind() == Kind.MAP ? map(field.struct(), isOptional) : array(field, isOptional);
        }
        Mapping mapping = single(field, isOptional);
        if (type.absent().isEmpty()) {
            return mapping;
        }
        Object absent = DefaultValues.parse((ScalarType) field.type(), type.absent());
        return new Mapping(mapping.schema(), wire -> wire.equals(absent) ? null : mapping.convert(wire));
    }

    private Mapping single(FieldSchema field, boolean isOptional) {
        LogicalType type = LogicalType.of(field);
        if (!(Layouts.valueType(field) instanceof StructSchema struct)
                || type.kind() == Kind.DECIMAL
                || type.kind().isTimeStruct()) {
            return scalars.of(field, isOptional);
        }
        if (type.kind() != Kind.OPTIONAL) {
            return struct(SchemaBuilder.struct(), struct, type, isOptional);
        }
        FieldSchema content = struct.fields().get(0);
        Mapping mapping = field(content, /* isForcedOptional= */ true);
        return new Mapping(mapping.schema(), wire -> mapping.convert(((FieldValues) wire).get(content.name())));
    }

    private Mapping array(FieldSchema field, boolean isOptional) {
        Mapping element = single(field, /* isOptional= */ false);
        return new Mapping(Mapping.build(SchemaBuilder.array(element.schema()), isOptional), wire -> {
            List<Object> elements = new ArrayList<>();
            try {
                ((List<?>) wire).forEach(each -> elements.add(element.convert(each)));
            } catch (RuntimeException e) {
                throw FieldException.in("[" + elements.size() + "]", e);
            }
            return elements;
        });
    }

    private Mapping map(StructSchema entry, boolean isOptional) {
        Mapping key = field(entry.fields().get(0), /* isForcedOptional= */ false);
        Mapping value = field(entry.fields().get(1), /* isForcedOptional= */ false);
        Schema schema = Mapping.build(SchemaBuilder.map(key.schema(), value.schema()), isOptional);
        return new Mapping(schema, wire -> entries((List<?>) wire, key, value));
    }

    private static Map<Object, Object> entries(List<?> entries, Mapping keys, Mapping values) {
        // A hash map cannot order colliding buffers, so crafted keys would take quadratic time.
        Map<Object, Object> map = keys.schema().type() == Schema.Type.BYTES ? new TreeMap<>() : new LinkedHashMap<>();
        try {
            for (Object each : entries) {
                FieldValues entry = (FieldValues) each;
                Object converted = Objects.requireNonNull(keys.convert(entry.get("Key")), "a map key must not be null");
                // Arrays compare by identity, so they cannot be looked up.
                Object key = converted instanceof byte[] bytes ? ByteBuffer.wrap(bytes) : converted;
                if (map.containsKey(key)) {
                    throw new IllegalArgumentException("duplicate map key");
                }
                map.put(key, values.convert(entry.get("Value")));
            }
        } catch (RuntimeException e) {
            throw FieldException.in("[" + map.size() + "]", e);
        }
        return map;
    }
}
