package dev.wirecord.processor.diagnostic;

import javax.tools.Diagnostic.Kind;

/**
 * Everything that can be wrong with a declaration. The constant's name is the id that opens the text; then comes a
 * sentence that quotes what was written, and a sentence that says what to write.
 *
 * <p>Most are errors, and nothing is generated for the record. A warning is about what Kafka allows and nearly always is
 * a slip, and a note about what may be one; {@code @SuppressWarnings("wirecord")} says that it is meant.
 *
 * <p>The checks do not know which versions are released. Advice that preserves the wire format comes first, and any other
 * advice names its condition.
 */
public enum Problem implements ProblemType {
    NOT_A_RECORD("%s is %s, and a %s must be a record. Declare it `record %1$s(...)`%4$s."),
    RECORD_OUT_OF_REACH("%s is %s, and generated code cannot use it. %s."),
    TOO_MANY_FIELDS("A record can have at most %s fields, where a long or double counts as two, and %s has %s. "
            + "Move unreleased fields into another record; moving released fields can change the wire format."),
    GENERATED_NAME_TAKEN("There is a class %s already, and the processor generates one for %s. Rename one of the two."),
    NAME_OBSCURED("Generated code must refer to %s, but %s obscures the first part of that name. "
            + "Rename the type or the package."),
    PROVIDER_UNLISTED(
            Kind.WARNING,
            "Module %s does not offer its codecs, and `CodecRegistry.load()` will not find them. "
                    + "Write `provides dev.wirecord.codec.CodecProvider with %s;`."),
    PROVIDER_NAME("\"%s\" is not the name of a class. Write `-Awirecord.provider=%s`."),
    PROVIDER_PACKAGE("%s is in no package, and the provider %s is in one, so it cannot list the record. "
            + "Write `package` and a name above the record, or `-Awirecord.provider=%s`."),

    STRUCT_CYCLE(
            "%s contains itself through %s, and Kafka's schemas have no recursion. Remove the component, or give it an adapter that encodes the nested value as bytes and limits the depth."),
    STRUCT_NAME("\"%s\" is not a name that Kafka has for structs. Write `%s`."),
    STRUCT_NAME_TAKEN("%s and %s are both named %s in this message, capitals aside. %s."),
    STRUCT_VERSIONS("%s exists in versions %s, and this field needs it in %s. Write `versions = \"%s\"` on the struct. "
            + "If the field is new, start it in an unreleased version."),

    API_KEY_MISSING("A message of type %s has an API key, and none is given. Add `apiKey = ` with its number."),
    API_KEY_UNUSED("A message of type %s has no API key, and %s is given. Remove `apiKey`."),
    REQUEST_NAME(
            "\"%s\" does not end in Request, and Kafka's requests do. Write `name = \"%s\"`, or rename the record."),
    RESPONSE_TYPE(
            "%s is not the response to this request: %s. Name a message of type RESPONSE with `apiKey = %s` in `KafkaRequest<...>`."),
    RESPONSE_VERSIONS(
            Kind.NOTE,
            "The %s of this request are %s, and those of its response %s are %s. "
                    + "Write the same range on both if that changes no released version; otherwise suppress this note."),
    API_KEY_TAKEN("API key %s is already used by the %s %s. "
            + "Keep it on the released message, and give the new message an unused key."),
    /**
     * In folders of schemas only, which are imported whole. A schema that is named in {@code resources} was chosen, and the
     * response of a record may be in another module.
     */
    API_INCOMPLETE("API %s has a %s and no %s. Add the schema of the %3$s, or name that of the %2$s in `resources`."),
    REQUEST_ONLY("`%s` belongs to requests, and this is a message of type %s. Remove it."),

    VERSIONS_UNREADABLE("\"%s\" is not a version range. Write \"%s\"."),
    MESSAGE_VERSIONS_OPEN(
            "\"%s\" has no end, and a codec needs one. Write the highest version you implement, as in \"%s\"."),
    FLEXIBLE_BOUNDED("Flexible %s ends, and versions once flexible stay so. Write \"%s\"."),
    FLEXIBLE_OUTSIDE_MESSAGE("Flexible %s starts after the last version, %s. Raise the message to \"%s\". "
            + "Start earlier only in an unreleased version."),
    VERSIONS_OUTSIDE_MESSAGE(
            Kind.WARNING,
            "Versions %s never occur: the message has versions %s. Raise the message to \"%s\". "
                    + "Start earlier only in an unreleased version."),
    VERSIONS_NEVER(
            Kind.WARNING,
            "Versions %s never occur: the message has versions %s. Remove the component if no other message uses it. "
                    + "Write \"%s\" only if those versions are unreleased."),
    STRUCT_NEVER("%s is in versions %s, and the record around it only in %s. %s. "
            + "Write \"%s\" only if those versions are unreleased."),
    FLEXIBLE_OVERRIDE_TYPE("Only strings and bytes may override flexible, and %s is %s. Remove `flexible`."),
    FLEXIBLE_OVERRIDE_VERSIONS("Flexible %s is not within the message's flexible versions, %s. "
            + "Restore the released attributes, or for a new field write \"%s\"."),

    FIELD_NAME("\"%s\" is not a name that Kafka has for fields. Write `%s`."),
    MEMBER_NAME_TAKEN("\"%s\" is already the name of %s. Write another `name`."),

    TAG_NEGATIVE("Tag %s is negative, and tags run from 0. "
            + "Restore the released attributes, or for a new field write `tag = %s`."),
    TAG_TAKEN("Tag %s is already used by %s. Keep it on the released field, and give the new field `tag = %s`."),
    TAG_GAP("Tag %s leaves %s unused, but tags below 100 must run from 0 without gaps. %s. "
            + "Write `tag = %s` only if neither tag was ever released."),
    TAG_MISSING("Tagged %s needs a tag, and none is given. "
            + "Restore the released attributes, or for a new field add `tag = %s`."),
    TAG_BEFORE_FLEXIBLE("Tagged fields need flexible versions, %s. %s."),
    TAGGED_BOUNDED("\"%s\" has an end, and a tagged field stays for good. Write \"%s\"."),
    TAGGED_OUTSIDE_VERSIONS("Tagged %s is not within the field's versions, %s. "
            + "Restore the released attributes, or for a new field write %s."),
    TAGGED_TYPE("%s holds record batches, and Kafka does not tag those. "
            + "Remove `tag` and `tagged` only if the field was released without them or its versions are unreleased; "
            + "otherwise declare it as a plain ByteBuffer."),
    TAGGED_NULLABILITY("%s may be null in some of its tagged versions and not in others. "
            + "Keep the released nullability, and add a field with a new tag if it must change. "
            + "Write `nullable = \"%s\"` only if that changes no released version."),

    PRIMITIVE_NULLABLE("%s is %s and cannot be null. Remove `nullable`.%s"),
    NULLABLE_NEVER(
            Kind.WARNING,
            "Nullable %s has no version in common with the field's versions, %s. Remove `nullable`. "
                    + "Write \"%s\" only if those versions are unreleased."),
    NULLABLE_UNSAID(
            Kind.WARNING,
            "%s may be null in versions %s, but its type is non-null in this @NullMarked scope. Write `%s %1$s`."),
    NULLABLE_IDLE(Kind.NOTE, "%s is never null in any version, but its type is nullable. Remove `@Nullable`%s."),
    DEFAULT_UNREADABLE("\"%s\" is not a default for %s: %s. "
            + "Restore the released default, or for a new field correct or remove `defaultValue`."),
    /** A note, so that existing builds keep passing: such a default works wherever it is not written. */
    DEFAULT_UNENCODABLE(
            Kind.NOTE,
            "The default of %s has %s. Set the field explicitly. Change `defaultValue` only if the field is unreleased."),
    DEFAULT_NULL("%s is null by default in versions %s, and nullable in %s. "
            + "Restore the released attributes, or for a new field write `nullable = \"%s\"`."),
    UNSUPPORTED_TYPE("%s has no Kafka encoding. Use %s."),
    WIRE_TYPE("`type = %s` does not fit %s. Restore the released type, or for a new field use %s."),
    ENTITY_TYPE("`entityType = %s` belongs on %s, and %s is %s. Remove it."),
    MAP_KEY("%s cannot be a map key: %s. Remove `mapKey`."),
    TAGGED_FIELDS_TWICE("%s has two components of type TaggedFields, and a struct has one tag section. Remove one."),
    TAGGED_FIELDS_ANNOTATED(
            "%s holds the unknown tagged fields, so @KafkaField does not apply to it. Remove @KafkaField."),
    STRAY_FIELD(
            "@KafkaField works only on fields that are stored, but %s is %s. Remove the annotation, or move it to a component or an instance field."),

    SCHEMA_FOLDER_UNNAMED(
            "No schema directory is configured. Pass the processor option `-Awirecord.schemas=<directory>`."),
    SCHEMA_FOLDER_MISSING("The schema directory %s does not exist. Create it, or name another."),
    SCHEMA_RESOURCE_MISSING("%s is not on the class path. Add what contains it, or name another resource."),
    SCHEMA_FILE_NAME("The file has a text file extension, but schemas are read from .json files. Rename or remove it."),
    SCHEMA_UNREADABLE("The schema cannot be read: %s. Correct the file."),
    SCHEMA_ATTRIBUTE("The attribute \"%s\" is not one that Wirecord knows. "
            + "Correct its name or upgrade Wirecord. Remove it only if it does not affect the wire format."),
    SCHEMA_ATTRIBUTE_MISSING("The attribute \"%s\" is missing or blank. Write %s."),
    SCHEMA_VALUE("\"%s\" does not fit the attribute \"%s\". Write %s."),
    /** A note: schemas of a fork are right as they are. */
    SCHEMA_ENTITY_TYPE(
            Kind.NOTE, "The entity type \"%s\" is not one that Kafka has. It changes no byte, and is left out."),
    /** A note: Kafka's generator makes classes of such a schema, which are good for their bytes alone. */
    SCHEMA_KEY_MISSING(
            Kind.NOTE,
            "A message of type %s without an API key cannot be sent or looked up, and is read as data. Write `apiKey` if it has one."),
    SCHEMA_CHOICE_IDLE("No file in the schema directories is named \"%s\". Correct the name, or remove it."),
    SCHEMA_NAME_TAKEN(
            "The name %s is already used by %s. Rename one of the messages, leave out one of the files, or let those of"
                    + " later directories replace others: @KafkaSchemas(replace = true)."),
    SCHEMA_KEY_TAKEN(
            "API key %s is already used by the %s %s of package %s, and one module has one codec for it. Leave one of the files"
                    + " out with @KafkaSchemas(exclude = ...), or put the packages into two modules and let a registry choose:"
                    + " CodecRegistry.of(...).with(...)."),
    SCHEMA_STRUCT_TWICE("The struct %s is described twice. Describe it in commonStructs, and nowhere else."),
    SCHEMA_FIELDS("The type %s has no fields of its own. Remove `fields`."),
    SCHEMA_ZERO_COPY("`zeroCopy` belongs on bytes, and this field is %s. Remove it.");

    private final Kind kind;
    private final String sentences;

    Problem(String sentences) {
        this(Kind.ERROR, sentences);
    }

    Problem(Kind kind, String sentences) {
        this.kind = kind;
        this.sentences = sentences;
    }

    @Override
    public Kind kind() {
        return kind;
    }

    @Override
    public String template() {
        return sentences;
    }
}
