package dev.wirecord.json.internal;

import dev.wirecord.logical.Layouts;
import dev.wirecord.schema.EntityType;
import dev.wirecord.schema.FieldSchema;
import dev.wirecord.schema.FieldSchemaBuilder;
import dev.wirecord.schema.FieldType;
import dev.wirecord.schema.ScalarType;
import dev.wirecord.schema.Versions;
import dev.wirecord.schemafile.DefaultText;
import dev.wirecord.schemafile.JavaEscapes;
import java.util.Optional;
import java.util.stream.Stream;

/** Reads and validates the attributes of a field in a schema file. */
final class SchemaFields {

    private final Versions flexible;
    private final boolean asCatalog;

    SchemaFields(Versions flexible, boolean asCatalog) {
        this.flexible = flexible;
        this.asCatalog = asCatalog;
    }

    FieldSchema field(SchemaNode json, FieldType type) {
        Optional<Versions> tagged = json.versions("taggedVersions");
        String about = JavaEscapes.read(json.text("about").orElse(""));
        String entityType = json.word("entityType").orElse("");
        FieldSchemaBuilder builder = FieldSchema.of(SchemaStructs.name(json), type)
                .versions(json.versions("versions").or(() -> tagged).orElseThrow(() -> json.missing("versions")))
                .nullable(json.versions("nullableVersions").orElse(Versions.NONE))
                .ignorable(json.flag("ignorable"))
                .mapKey(json.flag("mapKey"))
                .about(asCatalog ? about.strip().replaceAll("\\s+", " ") : about);
        builder.zeroCopy(asCatalog ? Layouts.valueType(builder.build()) == ScalarType.BYTES : json.flag("zeroCopy"));
        Optional<Integer> tag = json.number("tag", Integer.MAX_VALUE);
        if (tag.isPresent() || !tagged.orElse(Versions.NONE).isNone()) {
            builder.tagged(
                    tag.orElseThrow(() -> json.missing("tag")),
                    tagged.orElseThrow(() -> json.missing("taggedVersions")));
        }
        json.versions("flexibleVersions").ifPresent(builder::flexible);
        // An entity type that only a fork knows does not affect the bytes.
        Stream.of(EntityType.values())
                .filter(entity -> entity.kafkaName().equals(entityType))
                .forEach(builder::entityType);
        FieldSchema field = withDefault(builder, json, type);
        validate(field, json);
        return field;
    }

    private static FieldSchema withDefault(FieldSchemaBuilder builder, SchemaNode json, FieldType type) {
        Optional<String> written = json.text("default");
        written.flatMap(text -> type instanceof ScalarType scalar && !text.equals("null")
                        ? DefaultText.plain(scalar, text)
                        : Optional.of(text))
                .ifPresent(builder::defaultText);
        try {
            return builder.build();
        } catch (IllegalArgumentException e) {
            throw json.error("default", "invalid default \"" + written.orElse("") + "\": " + e.getMessage());
        }
    }

    private void validate(FieldSchema field, SchemaNode json) {
        if (!field.nullable().isNone() && !field.type().canBeNull()) {
            throw json.error(
                    "nullableVersions", "a field of type " + field.type().kafkaName() + " cannot be nullable");
        }
        if ("null".equals(field.defaultText())
                && field.nullable().isNone()
                && !field.versions().isNone()) {
            throw json.error("default", "the default \"null\" requires \"nullableVersions\"");
        }
        if (!flexible.contains(field.tagged())) {
            throw json.error(
                    "taggedVersions",
                    "\"taggedVersions\" must be within the message's flexible versions (" + flexible + "), but was \""
                            + field.tagged() + "\"");
        }
    }
}
