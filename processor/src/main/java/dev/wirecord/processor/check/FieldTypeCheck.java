package dev.wirecord.processor.check;

import dev.wirecord.annotation.WireType;
import dev.wirecord.logical.LogicalType;
import dev.wirecord.processor.conversion.ArrayConversion;
import dev.wirecord.processor.declaration.FieldDeclaration;
import dev.wirecord.processor.declaration.MessageDeclaration;
import dev.wirecord.processor.declaration.StructDeclaration;
import dev.wirecord.processor.diagnostic.Diagnostics;
import dev.wirecord.processor.diagnostic.Problem;
import dev.wirecord.processor.diagnostic.SourceAnchor;
import dev.wirecord.processor.model.Carrier;
import dev.wirecord.schema.EntityType;
import dev.wirecord.schema.ScalarType;
import java.util.List;

/** Every component has a type that Kafka can carry, and what else is said of the type fits it. */
final class FieldTypeCheck implements MessageCheck {

    @Override
    public void check(MessageDeclaration message, Diagnostics diagnostics) {
        for (StructDeclaration struct : Structs.of(message)) {
            check(struct, struct == message.body(), diagnostics);
        }
    }

    static void check(StructDeclaration struct, boolean topLevel, Diagnostics diagnostics) {
        checkTaggedFields(struct, diagnostics);
        for (FieldDeclaration field : struct.fields()) {
            checkField(field, topLevel, diagnostics);
        }
    }

    private static void checkTaggedFields(StructDeclaration struct, Diagnostics diagnostics) {
        List<FieldDeclaration> components = struct.taggedFields();
        for (FieldDeclaration component : components) {
            SourceAnchor anchor = component.versions().anchor();
            // That of an imported record is the package's.
            if (struct.element() != null && anchor.annotation() != null) {
                diagnostics.report(
                        SourceAnchor.at(anchor.element(), anchor.annotation()),
                        Problem.TAGGED_FIELDS_ANNOTATED,
                        component.component());
            }
        }
        if (components.size() > 1) {
            diagnostics.report(
                    components.get(1).anchor(),
                    Problem.TAGGED_FIELDS_TWICE,
                    struct.className().simpleName());
        }
    }

    private static void checkField(FieldDeclaration field, boolean topLevel, Diagnostics diagnostics) {
        if (field.type().carrier() == Carrier.NONE) {
            reportUnsupported(field, diagnostics);
            return;
        }
        if (!fits(field)) {
            WireType type = field.wireType().value();
            diagnostics.report(
                    field.wireType().anchor(), Problem.WIRE_TYPE, type, KafkaTypes.described(field), carriers(type));
            return;
        }
        checkUnsignedCodes(field, diagnostics);
        checkEntityType(field, diagnostics);
        if (field.mapKey().value()) {
            checkMapKey(field, topLevel, diagnostics);
        }
    }

    private static void reportUnsupported(FieldDeclaration field, Diagnostics diagnostics) {
        String hint = field.type().hint();
        if (hint != null) {
            diagnostics.report(field.anchor(), Problem.UNSUPPORTED_TYPE, KafkaTypes.named(field), hint);
        }
    }

    static boolean fits(FieldDeclaration field) {
        ScalarType inferred = field.type().scalar();
        Carrier carrier = field.type().carrier();
        return switch (field.wireType().value()) {
            case INFERRED -> true;
            case INT8 -> carrier == Carrier.BYTE_ARRAY;
            case UINT16 -> inferred == ScalarType.INT32;
            case UINT32 -> inferred == ScalarType.INT64;
            case RECORDS ->
                carrier == Carrier.RECORDS || carrier == Carrier.BYTE_BUFFER || carrier == Carrier.BYTE_ARRAY;
        };
    }

    private static void checkUnsignedCodes(FieldDeclaration field, Diagnostics diagnostics) {
        if (field.wireType().value() == WireType.UINT16) {
            field.type().conversion().logicalType().codes().keySet().stream()
                    .filter(code -> code < 0 || code > 0xffff)
                    .findFirst()
                    .ifPresent(code -> diagnostics.report(
                            field.wireType().anchor(),
                            Problem.WIRE_TYPE,
                            WireType.UINT16,
                            "the enum code " + code,
                            "codes from 0 to 65535"));
        }
    }

    private static String carriers(WireType type) {
        return switch (type) {
            case INT8 -> "byte[]";
            case UINT16 -> "int, int[] or List<Integer>";
            case UINT32 -> "long, long[] or List<Long>";
            default -> "Records, ByteBuffer or byte[]";
        };
    }

    private static void checkEntityType(FieldDeclaration field, Diagnostics diagnostics) {
        EntityType label = field.entityType().value();
        ScalarType scalar = KafkaTypes.scalar(field);
        boolean isMap = field.type().conversion().logicalType().kind() == LogicalType.Kind.MAP;
        if (isMap && KafkaTypes.isMarkedAsName(field)) {
            diagnostics.report(field.entityType().anchor(), Problem.ENTITY_IN_MAP, field.component());
        } else if (label != EntityType.UNKNOWN && (scalar == null || !label.fits(scalar))) {
            diagnostics.report(
                    field.entityType().anchor(),
                    Problem.ENTITY_TYPE,
                    label,
                    label.carrier(),
                    field.component(),
                    KafkaTypes.described(field));
        }
    }

    private static void checkMapKey(FieldDeclaration field, boolean topLevel, Diagnostics diagnostics) {
        String obstacle = null;
        if (topLevel) {
            obstacle = "it is a field of the message, and not of a list element";
        } else if (KafkaTypes.carrier(field) == Carrier.PRIMITIVE_ARRAY
                || field.type().conversion() instanceof ArrayConversion
                || field.type().carrier() == Carrier.BYTE_ARRAY) {
            // Java compares arrays by identity, so nothing would ever be found.
            obstacle = "it is " + KafkaTypes.described(field);
        } else if (field.tag().value() >= 0) {
            obstacle = "it is tagged";
        }
        if (obstacle != null) {
            diagnostics.report(field.mapKey().anchor(), Problem.MAP_KEY, field.component(), obstacle);
        }
    }
}
