package dev.wirecord.processor.check;

import dev.wirecord.logical.About;
import dev.wirecord.logical.LogicalType;
import dev.wirecord.logical.MessageAbout;
import dev.wirecord.logical.SourceFacts;
import dev.wirecord.processor.conversion.DirectStruct;
import dev.wirecord.processor.conversion.JdkConversion;
import dev.wirecord.processor.conversion.Plain;
import dev.wirecord.processor.conversion.StructOptional;
import dev.wirecord.processor.conversion.WrapperComponents;
import dev.wirecord.processor.declaration.FieldDeclaration;
import dev.wirecord.processor.declaration.MessageDeclaration;
import dev.wirecord.processor.declaration.StructDeclaration;
import dev.wirecord.processor.diagnostic.Located;
import dev.wirecord.processor.model.Carrier;
import dev.wirecord.processor.model.ClassAccess.JsonNames;
import dev.wirecord.processor.model.FieldModel;
import dev.wirecord.processor.model.MessageModel;
import dev.wirecord.processor.model.StructModel;
import dev.wirecord.schema.ArrayType;
import dev.wirecord.schema.FieldSchema;
import dev.wirecord.schema.FieldSchemaBuilder;
import dev.wirecord.schema.FieldType;
import dev.wirecord.schema.MessageSchema;
import dev.wirecord.schema.MessageType;
import dev.wirecord.schema.ScalarType;
import dev.wirecord.schema.StructSchema;
import dev.wirecord.schema.Versions;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Turns a declaration in which no check found a problem into the model. */
public final class ModelFactory {

    /** A struct, and whether it is used inside a retired field, where it can have another schema. */
    private record Use(StructDeclaration struct, boolean isRetired) {}

    private final Map<Use, StructModel> structs = new HashMap<>();

    private final StructDeclaration root;

    private final RetiredStructs retiredStructs;

    /** Null where no message is known. */
    private final StructVersions reached;

    private final boolean isData;

    private final boolean isByName;

    private ModelFactory(StructDeclaration root, StructVersions reached, boolean isData, boolean isByName) {
        this.root = root;
        this.retiredStructs = new RetiredStructs(root);
        this.isByName = isByName;
        this.reached = reached;
        this.isData = isData;
    }

    /** The model of a message. */
    public static MessageModel message(MessageDeclaration message) {
        boolean isData = message.type().value() == MessageType.DATA;
        StructModel body =
                new ModelFactory(message.body(), new StructVersions(message), isData, message.isByName()).rootModel();
        Versions versions = Versions.parse(message.versions().value());
        Versions draft = draft(message, versions);
        MessageSchema schema = new MessageSchema(
                body.schema().name(),
                message.type().value(),
                message.apiKey().value(),
                versions,
                Versions.parse(message.flexible().value()),
                message.listeners().value(),
                // Kafka's generator rejects the flag on other types.
                message.type().value() == MessageType.REQUEST
                        && message.latestVersionUnstable().value(),
                body.schema(),
                MessageAbout.withAttributes(
                        MessageAbout.write(
                                message.body().about(), statedDraft(message, versions, draft), hasEventMarker(message)),
                        message.isImported()
                                ? MessageAbout.attributes(message.body().about())
                                : List.of()));
        return new MessageModel(schema, body, versions.subtract(draft).orElseThrow());
    }

    /**
     * Returns whether the schema is marked as an event. An imported event with tag gaps needs its marker to be imported
     * again. The others lose it, because released wire locks have them as data.
     */
    private static boolean hasEventMarker(MessageDeclaration message) {
        return message.isEvent()
                || (message.isImported()
                        && MessageAbout.isEvent(message.body().about())
                        && Structs.of(message).stream().anyMatch(TagCheck::hasGaps));
    }

    private static Versions draft(MessageDeclaration message, Versions versions) {
        return message.latestVersionUnstable().value() && !versions.isNone()
                ? Versions.range(versions.highest(), versions.highest())
                : Versions.NONE;
    }

    /** Returns the draft for the marker, or empty for no marker. Tools need one only where they choose a version for stored values. */
    private static Optional<Versions> statedDraft(MessageDeclaration message, Versions versions, Versions draft) {
        if (message.isImported()) {
            return MessageAbout.draft(message.body().about());
        }
        boolean hasChoice = message.type().value() == MessageType.DATA && versions.lowest() < versions.highest();
        return hasChoice || !draft.isNone() ? Optional.of(draft) : Optional.empty();
    }

    /** The model of a record that occurs in messages. */
    public static StructModel struct(StructDeclaration struct) {
        return new ModelFactory(struct, null, /* isData= */ false, /* isByName= */ false).rootModel();
    }

    private StructModel rootModel() {
        return structModel(new Use(root, /* isRetired= */ false), null);
    }

    private StructModel structModel(Use use, @Nullable DirectStruct direct) {
        StructModel known = structs.get(use);
        if (known == null) {
            StructDeclaration struct = use.struct();
            known = newStructModel(use, struct.name().value(), direct);
            if (use.isRetired() && retiredStructs.isAlsoLive(struct)) {
                StructModel live = structModel(new Use(struct, /* isRetired= */ false), direct);
                known = known.equals(live) ? live : newStructModel(use, retiredStructs.claimName(struct), direct);
            }
            structs.put(use, known);
        }
        return known;
    }

    private StructModel newStructModel(Use use, String name, @Nullable DirectStruct direct) {
        StructDeclaration struct = use.struct();
        // Users have stored these bytes, so the schema must follow the codec.
        boolean ignoresType = !use.isRetired() && direct instanceof StructOptional optional && optional.ignoresType();
        List<FieldModel> fields = new ArrayList<>();
        for (FieldDeclaration field : struct.fields()) {
            fields.add(fieldModel(field, ignoresType ? field.type().scalar() : KafkaTypes.scalar(field), use));
        }
        StructSchema schema = new StructSchema(
                name,
                Versions.parse(struct.versions().value()),
                fields.stream().map(FieldModel::schema).toList());
        List<String> components =
                struct.components().stream().map(FieldDeclaration::component).toList();
        String taggedFields = struct.taggedFields().stream()
                .map(FieldDeclaration::component)
                .findFirst()
                .orElse(null);
        return new StructModel(
                schema,
                struct.common(),
                struct.className(),
                fields.stream().filter(field -> !field.isRetired()).toList(),
                fields,
                components,
                taggedFields,
                struct.access(),
                struct.synthetic(),
                direct);
    }

    private FieldModel fieldModel(FieldDeclaration field, ScalarType scalar, Use use) {
        StructDeclaration owner = use.struct();
        boolean isRetired = owner.retired().contains(field);
        StructModel struct = field.struct() == null
                ? null
                : structModel(
                        new Use(field.struct(), use.isRetired() || isRetired),
                        DirectStruct.in(field.type().conversion()));
        FieldType single = struct == null ? scalar : struct.schema();
        FieldType type = KafkaTypes.isArray(field) ? new ArrayType(single) : single;
        Carrier element = field.type().carrier() == Carrier.LIST ? field.type().element() : KafkaTypes.carrier(field);
        FieldSchema schema = schema(field, type, owner);
        // A field from a schema file rejects null as Kafka's own classes do.
        boolean isImported = field.logicalType() == null;
        return new FieldModel(
                schema,
                field.component(),
                field.type().name(),
                field.type().conversion(),
                KafkaTypes.carrier(field),
                element,
                struct,
                isRetired,
                isData && !isImported && rejectsNull(field, schema) && hasEnded(schema, owner),
                owner.isSealedEvent(),
                field.required() == null
                        ? null
                        : fieldModel(field.declared(), KafkaTypes.scalar(field.declared()), use));
    }

    private static boolean rejectsNull(FieldDeclaration field, FieldSchema schema) {
        return !field.type().name().isPrimitive()
                && !field.type().conversion().isNullWhenEmpty()
                && (field.type().isOptional() || (schema.nullable().isNone() && !schema.isNullByDefault()));
    }

    private boolean hasEnded(FieldSchema field, StructDeclaration owner) {
        Versions around = Objects.requireNonNull(reached.of(owner));
        return field.versions().intersects(around) && field.versions().highest() < around.highest();
    }

    private FieldSchema schema(FieldDeclaration field, FieldType type, StructDeclaration owner) {
        FieldSchemaBuilder schema = FieldSchema.of(field.name().value(), type)
                .versions(range(field.versions(), owner))
                .nullable(range(field.nullable(), owner))
                .defaultText(field.defaultValue().value())
                .ignorable(field.ignorable())
                .mapKey(field.mapKey().value())
                .entityType(field.entityType().value())
                .zeroCopy(type == ScalarType.BYTES && isZeroCopy(field))
                .about(field.about());
        if (field.flexible().value() != null) {
            schema.flexible(range(field.flexible(), owner));
        }
        if (field.tag().value() >= 0) {
            Located<String> tagged = field.tagged().value() == null ? field.versions() : field.tagged();
            schema.tagged(field.tag().value(), range(tagged, owner));
        }
        if (field.logicalType() != null) {
            schema.about(About.write(schema.build(), field.logicalType(), sourceFacts(field, owner)));
        }
        return schema.build();
    }

    private SourceFacts sourceFacts(FieldDeclaration field, StructDeclaration owner) {
        if (owner.retired().contains(field)) {
            return SourceFacts.OF_RETIRED;
        }
        String member = field.jsonName();
        boolean hasOwnName = !owner.synthetic() && !field.component().equals(member);
        JsonNames json = owner.jsonNames();
        boolean hasTypeIds = !json.typeIds().isEmpty()
                && field.component().equals(owner.components().get(0).component());
        WrapperComponents wrappers = WrapperComponents.of(field.type().conversion());
        return new SourceFacts(
                /* isRetired= */ false,
                hasOwnName ? field.component() : "",
                wrappers.ofValue(),
                wrappers.ofKeys(),
                field.logicalType().isSet()
                        && field.struct() != null
                        && !field.struct().synthetic()
                        // Such elements merge, so tools must not reject them.
                        && !isByName
                        && dropsTags(field.struct()),
                field.logicalType().kind() == LogicalType.Kind.DECIMAL
                        && JdkConversion.hasInteger(field.type().conversion()),
                json.properties().getOrDefault(field.component(), List.of()).stream()
                        .filter(alias -> !alias.equals(member) && !alias.equals(field.component()))
                        .toList(),
                hasTypeIds ? json.typeProperty() : "",
                hasTypeIds ? json.typeIds() : List.of());
    }

    private static boolean dropsTags(StructDeclaration struct) {
        return struct.taggedFields().isEmpty()
                && struct.fields().stream().allMatch(field -> field.struct() == null || dropsTags(field.struct()));
    }

    private static boolean isZeroCopy(FieldDeclaration field) {
        // Kafka's generator emits invalid code for a tagged zeroCopy field. Plain fields keep their released schema.
        return field.type().carrier() == Carrier.BYTE_BUFFER
                && (field.tag().value() < 0 || field.type().conversion() instanceof Plain);
    }

    private Versions range(Located<String> text, StructDeclaration owner) {
        Versions written = Versions.parse(text.value());
        return reached == null ? written : reached.range(owner, written);
    }
}
