package dev.wirecord.processor.emit;

import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.CodeBlock;
import com.palantir.javapoet.ParameterizedTypeName;
import com.palantir.javapoet.TypeName;
import dev.wirecord.processor.conversion.IdentityStruct;
import dev.wirecord.processor.model.FieldModel;
import dev.wirecord.processor.model.StructModel;
import dev.wirecord.schema.ScalarType;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Function;

/** The defaults of fields as wire values in Java source, and the questions whether a value is one. */
final class Defaults {

    private Defaults() {}

    /** An expression for the field's default in a codec. */
    static CodeBlock value(FieldModel field) {
        return value(field, MethodNames::defaultOf, RuntimeNames.OBJECT_LIST);
    }

    /**
     * An expression for the field's default.
     *
     * @param structs the names of the methods that {@link DefaultStructs} emits
     * @param lists the class whose {@code of} returns an empty list
     */
    static CodeBlock value(FieldModel field, Function<StructModel, String> structs, ClassName lists) {
        if (field.schema().isNullByDefault()) {
            return CodeBlock.of("null");
        }
        return switch (field.carrier()) {
            case LIST -> CodeBlock.of("$T.of()", lists);
            case PRIMITIVE_ARRAY, BYTE_ARRAY -> CodeBlock.of("new $L[0]", elementName(field.wireType()));
            case BYTE_BUFFER -> CodeBlock.of("$T.allocate(0)", ByteBuffer.class);
            case STRUCT ->
                field.struct().direct() instanceof IdentityStruct direct
                        ? direct.emptyStruct()
                        : CodeBlock.of("$L()", structs.apply(field.struct()));
            default -> Literals.of(field.schema().scalarDefault());
        };
    }

    /** Gives the default of a plain field its exact type, if the record has other constructors that it could fit. */
    static CodeBlock argument(StructModel owner, FieldModel field, CodeBlock value, ClassName lists) {
        if (!Instances.needsExactTypes(owner)) {
            return value;
        }
        if (field.schema().isNullByDefault()) {
            return CodeBlock.of("($T) null", field.javaType());
        }
        return field.javaType() instanceof ParameterizedTypeName list
                ? CodeBlock.of("$T.<$T>of()", lists, list.typeArguments().get(0))
                : value;
    }

    private static String elementName(TypeName array) {
        String name = array.toString();
        return name.substring(0, name.length() - "[]".length());
    }

    /** An expression for a record all of whose fields hold their defaults, given the expression for each. */
    static CodeBlock struct(
            StructModel struct, BiFunction<StructModel, FieldModel, CodeBlock> defaults, Factories factories) {
        Map<String, CodeBlock> arguments = new HashMap<>();
        for (String component : struct.components()) {
            arguments.put(
                    component,
                    component.equals(struct.taggedFields())
                            ? CodeBlock.of("$T.EMPTY", RuntimeNames.TAGGED_FIELDS)
                            : defaults.apply(struct, struct.field(component)));
        }
        return ConstructorCall.expression(struct, arguments, factories);
    }

    /** Whether the field's default is a record, which may refuse to be made. */
    static boolean isStruct(FieldModel field) {
        return field.struct() != null
                && field.struct().direct() == null
                && !field.isArray()
                && !field.schema().isNullByDefault();
    }

    /** A condition that holds when {@code value} is the field's default. No value, null included, makes it fail. */
    static CodeBlock isDefault(FieldModel field, CodeBlock value) {
        if (field.schema().isNullByDefault()) {
            return CodeBlock.of("$L == null", value);
        }
        return switch (field.carrier()) {
            case LIST -> CodeBlock.of("$1L != null && $1L.isEmpty()", value);
            case PRIMITIVE_ARRAY, BYTE_ARRAY -> CodeBlock.of("$1L != null && $1L.length == 0", value);
            case BYTE_BUFFER -> CodeBlock.of("$1L != null && !$1L.hasRemaining()", value);
            case STRUCT ->
                field.struct().direct() instanceof IdentityStruct direct
                        ? direct.isEmptyStruct(value)
                        : CodeBlock.of("$L($L)", MethodNames.isDefault(field.struct()), value);
            default -> Comparisons.isEqual(value, field.schema().scalarDefault());
        };
    }

    /** A condition that holds when {@code value} is not the field's default; null is not, unless it is the default. */
    static CodeBlock isSet(FieldModel field, CodeBlock value) {
        if (field.schema().isNullByDefault()) {
            return CodeBlock.of("$L != null", value);
        }
        return switch (field.carrier()) {
            case LIST -> CodeBlock.of("$1L == null || !$1L.isEmpty()", value);
            case PRIMITIVE_ARRAY, BYTE_ARRAY -> CodeBlock.of("$1L == null || $1L.length != 0", value);
            case BYTE_BUFFER -> CodeBlock.of("$1L == null || $1L.hasRemaining()", value);
            case STRUCT -> CodeBlock.of(isStruct(field) ? "!$L" : "!($L)", isDefault(field, value));
            default -> isSetScalar(field, value);
        };
    }

    /**
     * A condition that holds when there is something in {@code value} to lose: it is not the field's default, nor a null
     * that no version could carry.
     */
    static CodeBlock isGiven(FieldModel field, CodeBlock value) {
        if (field.schema().isNullByDefault() || !field.schema().nullable().isNone()) {
            return operand(isSet(field, value));
        }
        return switch (field.carrier()) {
            case LIST -> CodeBlock.of("$1L != null && !$1L.isEmpty()", value);
            case PRIMITIVE_ARRAY, BYTE_ARRAY -> CodeBlock.of("$1L != null && $1L.length != 0", value);
            case BYTE_BUFFER -> CodeBlock.of("$1L != null && $1L.hasRemaining()", value);
            case STRUCT -> CodeBlock.of("$1L != null && !$2L($1L)", value, MethodNames.isDefault(field.struct()));
            default ->
                isReference(field)
                        ? CodeBlock.of("$L != null && $L", value, isSetScalar(field, value))
                        : isSetScalar(field, value);
        };
    }

    private static CodeBlock operand(CodeBlock condition) {
        return condition.toString().contains(" || ") ? CodeBlock.of("($L)", condition) : condition;
    }

    private static CodeBlock isSetScalar(FieldModel field, CodeBlock value) {
        return Comparisons.isDifferent(value, field.schema().scalarDefault());
    }

    private static boolean isReference(FieldModel field) {
        return field.scalar() == ScalarType.STRING || field.scalar() == ScalarType.UUID;
    }
}
