package dev.wirecord.connect;

import dev.wirecord.json.internal.JsonNames;
import dev.wirecord.json.internal.StructValues;
import dev.wirecord.logical.LogicalType;
import dev.wirecord.logical.LogicalType.Kind;
import dev.wirecord.logical.LogicalType.Unknown;
import dev.wirecord.schema.ArrayType;
import dev.wirecord.schema.FieldSchema;
import dev.wirecord.schema.ScalarType;
import dev.wirecord.schema.StructSchema;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.kafka.connect.data.Field;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.Struct;
import org.jspecify.annotations.Nullable;

/** Converts the wire values of a record or a union to a {@link Struct}. */
final class StructConversion {

    private final Schema schema;
    private final List<Member> members;
    private final LogicalType type;
    private final @Nullable Field[] fields;
    private final @Nullable Mapping unknownTags;
    private final @Nullable String discriminator;

    /** A field, with the wire value that it has in records that lack it. */
    static final class Member {

        private final String column;
        private final Mapping mapping;
        private final @Nullable Object fallback;

        Member(FieldSchema field, Mapping mapping) {
            this.column = JsonNames.of(field);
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
                StructValues parts = new StructValues(struct.fields().size());
                for (int i = 0; i < struct.fields().size(); i++) {
                    parts.set(i, wireDefault(struct.fields().get(i)));
                }
                return parts;
            }
            if (field.type() instanceof ArrayType) {
                return List.of();
            }
            if (LogicalType.of(field).kind().isText()) {
                return "";
            }
            return field.type() == ScalarType.BYTES ? ByteBuffer.allocate(0) : Mapping.wireValue(field.scalarDefault());
        }
    }

    /**
     * Creates a conversion. A member is left out if the schema lacks its field.
     *
     * @param unknownTags the mapping of the struct's unknown tags, or null to drop them
     * @param discriminator the field for the name of the case or the record, or null
     */
    StructConversion(
            Schema schema,
            List<Member> members,
            LogicalType type,
            @Nullable Mapping unknownTags,
            @Nullable String discriminator) {
        this.schema = schema;
        this.members = members;
        this.fields =
                members.stream().map(member -> schema.field(member.column)).toArray(Field[]::new);
        this.type = type;
        this.unknownTags = unknownTags;
        this.discriminator = discriminator;
    }

    Struct convert(Object wire) {
        StructValues values = (StructValues) wire;
        if (type.kind() == Kind.UNION) {
            requireOneCase(values);
        }
        Struct struct = new Struct(schema);
        for (int i = 0; i < fields.length; i++) {
            Member member = members.get(i);
            try {
                if (fields[i] != null) {
                    struct.put(fields[i], member.mapping.convert(values.getOrDefault(i, member.fallback)));
                }
            } catch (RuntimeException e) {
                throw FieldException.in(member.column, e);
            }
        }
        if (unknownTags != null) {
            struct.put(JsonNames.UNKNOWN_TAGS, unknownTags.convert(values));
        }
        if (discriminator != null) {
            struct.put(discriminator, type.kind() == Kind.UNION ? caseName(values) : schema.name());
        }
        return struct;
    }

    /** Returns the name of the case's field, or the code of an unknown case. */
    private String caseName(StructValues union) {
        return setCases(union)
                .mapToObj(index -> members.get(index).column)
                .findFirst()
                .orElseGet(() -> union.unknownTags().firstKey().toString());
    }

    private IntStream setCases(StructValues union) {
        return IntStream.range(0, members.size()).filter(index -> union.get(index) != null);
    }

    private void requireOneCase(StructValues union) {
        long cases = setCases(union).count() + union.unknownTags().size();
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
