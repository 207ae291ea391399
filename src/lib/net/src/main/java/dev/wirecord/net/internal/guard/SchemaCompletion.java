package dev.wirecord.net.internal.guard;

import dev.wirecord.logical.Layouts;
import dev.wirecord.net.internal.KafkaLayouts;
import dev.wirecord.schema.ArrayType;
import dev.wirecord.schema.EntityType;
import dev.wirecord.schema.FieldHints;
import dev.wirecord.schema.FieldSchema;
import dev.wirecord.schema.FieldType;
import dev.wirecord.schema.MessageSchema;
import dev.wirecord.schema.ScalarType;
import dev.wirecord.schema.StructSchema;
import dev.wirecord.schema.Versions;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Completes the schema of a user's record with Kafka's field names, entity types, {@code records} fields and omitted
 * tags. For example, {@code Broker(int id, String hostName, int port)} is read as NodeId, Host and Port. The record's own
 * fields, marks and defaults stay, so the result describes the same bytes in every version. Immutable.
 */
final class SchemaCompletion {

    /** Pairs a field of Kafka's schema, by its path, with a field of the record and with what that has become. */
    record Match(String kafkaPath, OwnField own, FieldSchema completed) {}

    private final Versions flexible;

    /** Includes the versions that Kafka has removed, because its schemas still describe most of their fields. */
    private final Versions comparable;

    private final List<Match> matches = new ArrayList<>();
    private final StructSchema body;

    SchemaCompletion(MessageSchema own, MessageSchema kafka) {
        this.flexible = own.flexible();
        this.comparable =
                own.versions().intersect(Versions.range(0, kafka.versions().highest()));
        // A draft that Kafka has replaced was never released, so Kafka's schema does not describe it.
        boolean isReplacedDraft = own.latestVersionUnstable() && !own.versions().intersects(kafka.versions());
        this.body = isReplacedDraft
                ? own.body()
                : complete(own.body(), OwnField.of(own.body(), "", own.versions(), false), kafka.body(), "");
    }

    StructSchema body() {
        return body;
    }

    /** Returns the record's field for one of Kafka's, or empty if none corresponds to it in that version. */
    Optional<Match> match(String kafkaPath, int version) {
        return matches.stream()
                .filter(match -> match.kafkaPath().equals(kafkaPath)
                        && match.own().versions().contains(version))
                .findFirst();
    }

    private StructSchema complete(StructSchema own, List<OwnField> declared, StructSchema kafka, String path) {
        List<OwnField> fields = OwnField.inlined(declared, flexible);
        List<Optional<FieldSchema>> counterparts = counterparts(fields, kafka);
        List<String> names = new ArrayList<>();
        counterparts.forEach(counterpart -> counterpart.ifPresent(field -> names.add(field.name())));
        List<FieldSchema> completed = new ArrayList<>();
        for (int i = 0; i < fields.size(); i++) {
            OwnField field = fields.get(i);
            completed.add(counterparts
                    .get(i)
                    .map(original -> complete(field, original, path + original.name()))
                    .orElseGet(() -> unmatched(field, names)));
        }
        for (FieldSchema omitted : kafka.fields()) {
            if (omitted.tagged().intersects(comparable)
                    && !names.contains(omitted.name())
                    && fields.stream().noneMatch(field -> field.schema().tag() == omitted.tag())) {
                completed.add(omitted);
            }
        }
        return new StructSchema(own.name(), own.versions(), completed);
    }

    /** Matches by tag or position. Where a fork has changed the layout of the struct, only the name is left. */
    private List<Optional<FieldSchema>> counterparts(List<OwnField> fields, StructSchema kafka) {
        List<Optional<FieldSchema>> found = new ArrayList<>();
        fields.forEach(field -> found.add(byLayout(field, fields, kafka)));
        for (int i = 0; i < fields.size(); i++) {
            Optional<FieldSchema> named = kafka.field(fields.get(i).schema().name());
            if (found.get(i).isEmpty() && !found.contains(named)) {
                found.set(i, named);
            }
        }
        return found;
    }

    /** Tries the field's newest version first, because Kafka's schema is exact only for those that it still supports. */
    private Optional<FieldSchema> byLayout(OwnField field, List<OwnField> fields, StructSchema kafka) {
        Versions versions = comparable.intersect(field.versions());
        return IntStream.iterate(versions.highest(), version -> version >= versions.lowest(), version -> version - 1)
                .mapToObj(version -> field.isPositional(version)
                        ? byPosition(field, fields, kafka, version)
                        : byTag(field.schema(), kafka, version))
                .flatMap(Optional::stream)
                .findFirst();
    }

    private static Optional<FieldSchema> byPosition(
            OwnField field, List<OwnField> fields, StructSchema kafka, int version) {
        List<OwnField> own =
                fields.stream().filter(each -> each.isPositional(version)).toList();
        List<FieldSchema> originals = kafka.fields().stream()
                .filter(each -> each.isPositional(version))
                .toList();
        boolean hasSameLayout = own.size() == originals.size()
                && IntStream.range(0, own.size())
                        .allMatch(i -> haveSameLayout(own.get(i).schema(), originals.get(i), version));
        return hasSameLayout ? Optional.of(originals.get(own.indexOf(field))) : Optional.empty();
    }

    /** Compares the layouts too, because a fork may use a tag that a later Kafka release has assigned to another field. */
    private static Optional<FieldSchema> byTag(FieldSchema field, StructSchema kafka, int version) {
        return kafka.fields().stream()
                .filter(each ->
                        each.isTagged(version) && each.tag() == field.tag() && haveSameLayout(field, each, version))
                .findFirst();
    }

    private static boolean haveSameLayout(FieldSchema own, FieldSchema kafka, int version) {
        return KafkaLayouts.layout(own.type(), version).equals(KafkaLayouts.layout(kafka.type(), version));
    }

    /** Keeps a field that Kafka lacks, under a name that no other field of the struct has. */
    private static FieldSchema unmatched(OwnField field, List<String> names) {
        FieldSchema own = field.schema();
        String name = own.name();
        while (names.contains(name)) {
            name = "Own" + name;
        }
        names.add(name);
        return copy(field, name, own.type(), own, own.mapKey(), own.entityType());
    }

    private FieldSchema complete(OwnField field, FieldSchema kafka, String path) {
        FieldSchema own = field.schema();
        FieldType type = type(field, kafka, path);
        boolean changesScalar = type instanceof ScalarType && !type.equals(own.type());
        // An enum of the user's would hide that the field holds the error code.
        boolean hidesErrorCode = FieldHints.isErrorCode(kafka) && FieldHints.isEnum(own);
        EntityType entity = own.entityType() == EntityType.UNKNOWN ? kafka.entityType() : own.entityType();
        FieldSchema completed = copy(
                field,
                kafka.name(),
                type,
                changesScalar || hidesErrorCode ? kafka : own,
                own.mapKey() || kafka.mapKey(),
                entity);
        matches.add(new Match(path, field, completed));
        return completed;
    }

    private FieldType type(OwnField field, FieldSchema kafka, String path) {
        FieldSchema own = field.schema();
        boolean isArray = own.type() instanceof ArrayType;
        if (isArray != (kafka.type() instanceof ArrayType)) {
            return own.type();
        }
        FieldType value = valueType(field, kafka, path);
        return isArray ? new ArrayType(value) : value;
    }

    private FieldType valueType(OwnField field, FieldSchema kafka, String path) {
        FieldSchema own = field.schema();
        FieldType value = Layouts.valueType(own);
        FieldType original = Layouts.valueType(kafka);
        if (value instanceof StructSchema struct && original instanceof StructSchema originalStruct) {
            return complete(struct, field.parts(struct), originalStruct, path + ".");
        }
        if (value instanceof ScalarType scalar && original instanceof ScalarType originalScalar) {
            return own.entityType() == EntityType.UNKNOWN && haveSameEncoding(field, scalar, originalScalar)
                    ? original
                    : value;
        }
        // Outside flexible versions, an array of values has the same bytes as an array of structs with one field each.
        if (!(own.type() instanceof ArrayType) || field.versions().intersects(flexible)) {
            return value;
        }
        if (value instanceof StructSchema struct) {
            String parent = path.substring(0, path.length() - kafka.name().length());
            return complete(struct, field.parts(struct), elementStruct(kafka), parent);
        }
        StructSchema struct = elementStruct(own);
        OwnField element = new OwnField(struct.fields().get(0), field.path(), field.versions(), field.isInMap());
        return complete(struct, List.of(element), (StructSchema) original, path + ".");
    }

    /** Returns a struct whose only field has the name, the element type and the entity type of an array. */
    private static StructSchema elementStruct(FieldSchema array) {
        return StructSchema.of(
                array.name(),
                FieldSchema.of(array.name(), Layouts.valueType(array)).entityType(array.entityType()));
    }

    private boolean haveSameEncoding(OwnField field, ScalarType own, ScalarType kafka) {
        if (own.isFixedSize() || kafka.isFixedSize()) {
            return own.isFixedSize() && kafka.isFixedSize() && own.size() == kafka.size();
        }
        // Only a string has an int16 length, and only where it is not compact.
        return (own == ScalarType.STRING) == (kafka == ScalarType.STRING)
                || field.schema().isCompact(field.versions().lowest(), flexible);
    }

    /**
     * Copies a field of the record.
     *
     * @param meaning provides the default and the Java type, which must suit the new type
     */
    private static FieldSchema copy(
            OwnField field, String name, FieldType type, FieldSchema meaning, boolean mapKey, EntityType entity) {
        FieldSchema own = field.schema();
        return new FieldSchema(
                name,
                type,
                field.versions(),
                own.nullable(),
                own.tagged().intersect(field.versions()),
                own.tag(),
                own.flexible(),
                meaning.defaultText(),
                own.ignorable(),
                mapKey,
                entity,
                own.zeroCopy(),
                meaning.about());
    }
}
