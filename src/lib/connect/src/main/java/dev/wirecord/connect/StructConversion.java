package dev.wirecord.connect;

import dev.wirecord.explain.FieldValues;
import dev.wirecord.logical.LogicalType;
import dev.wirecord.logical.LogicalType.Kind;
import dev.wirecord.logical.LogicalType.Unknown;
import dev.wirecord.schema.ArrayType;
import dev.wirecord.schema.FieldSchema;
import dev.wirecord.schema.ScalarType;
import dev.wirecord.schema.StructSchema;
import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.apache.kafka.connect.data.Field;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Struct;
import org.jspecify.annotations.Nullable;

/** Converts the wire values of a record or a union to a {@link Struct}. */
final class StructConversion {

    static final String UNKNOWN_TAGS = "_unknownTaggedFields";
    static final Schema UNKNOWN_TAGS_SCHEMA = SchemaBuilder.map(Schema.INT32_SCHEMA, Schema.BYTES_SCHEMA)
            .optional()
            .build();

    private final Schema schema;
    private final List<Member> members;
    private final LogicalType type;
    private final @Nullable Field unknownTags;

    /** A field, with the wire value that it has in records that lack it. */
    static final class Member {

        private final String name;
        private final Mapping mapping;
        private final @Nullable Object fallback;

        Member(FieldSchema field, Mapping mapping) {
            this.name = field.name();
            this.mapping = mapping;
            this.fallback = validDefault(field, mapping);
        }

        private static @Nullable Object validDefault(FieldSchema field, Mapping mapping) {
            try {
                Object wire = wireDefault(field);
                mapping.convert(wire);
                return wire;
            } catch (RuntimeException e) {
                // Some types have no default, such as an enum without code 0. A missing field is then null.
                return null;
            }
        }

        private static @Nullable Object wireDefault(FieldSchema field) {
            if (field.isNullByDefault() && !field.nullable().isNone()) {
                return null;
            }
            if (field.type() instanceof StructSchema struct) {
                Map<String, Object> parts = new HashMap<>();
                struct.fields().forEach(part -> parts.put(part.name(), wireDefault(part)));
                return new FieldValues(parts, Collections.emptySortedMap());
            }
            if (field.type() instanceof ArrayType) {
                return List.of();
            }
            return field.type() == ScalarType.BYTES ? ByteBuffer.allocate(0) : field.scalarDefault();
        }
    }

    StructConversion(Schema schema, List<Member> members, LogicalType type) {
        this.schema = schema;
        this.members = members;
        this.type = type;
        this.unknownTags = schema.field(UNKNOWN_TAGS);
    }

    Struct convert(Object wire) {
        FieldValues values = (FieldValues) wire;
        if (type.kind() == Kind.UNION) {
            requireOneCase(values);
        }
        Struct struct = new Struct(schema);
        for (int i = 0; i < members.size(); i++) {
            Member member = members.get(i);
            Field field = schema.fields().get(i);
            try {
                struct.put(field, member.mapping.convert(values.fields().getOrDefault(member.name, member.fallback)));
            } catch (RuntimeException e) {
                throw FieldException.in(field.name(), e);
            }
        }
        if (unknownTags != null && !values.unknownTags().isEmpty()) {
            Map<Integer, byte[]> tags = new TreeMap<>();
            values.unknownTags().forEach((tag, data) -> tags.put(tag, ScalarMappings.bytes(data)));
            struct.put(unknownTags, tags);
        }
        return struct;
    }

    private void requireOneCase(FieldValues union) {
        long cases = union.fields().values().stream().filter(Objects::nonNull).count()
                + union.unknownTags().size();
        if (cases != 1) {
            throw new IllegalArgumentException(
                    "exactly one case of " + schema.name() + " must be set, but found " + cases);
        }
        // Dropping an unknown case would hand the sink a union without a value.
        if (!union.unknownTags().isEmpty() && (unknownTags == null || type.unknown() == Unknown.REJECTED)) {
            throw new IllegalArgumentException("unknown case "
                    + union.unknownTags().firstKey() + " of " + schema.name() + "; the schema file may be outdated");
        }
    }
}
