package dev.wirecord.processor.emit;

import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.CodeBlock;
import com.palantir.javapoet.ParameterizedTypeName;
import com.palantir.javapoet.TypeName;
import dev.wirecord.processor.model.Carrier;
import dev.wirecord.processor.model.FieldModel;
import dev.wirecord.processor.model.MessageModel;
import dev.wirecord.processor.model.StructModel;
import dev.wirecord.processor.model.VersionSpan;
import dev.wirecord.schema.MinimumSizes;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** The arrays of structs in the versions of one span. All arrays of a struct share a read and a write method. */
final class StructArrays {

    private final MessageModel message;
    private final VersionSpan span;
    private final Map<StructModel, Set<StructModel>> owners = new HashMap<>();

    StructArrays(MessageModel message, VersionSpan span) {
        this.message = message;
        this.span = span;
        for (StructModel owner : message.structs()) {
            for (FieldModel field : owner.fields()) {
                if (field.struct() != null) {
                    owners.computeIfAbsent(field.struct(), any -> new LinkedHashSet<>())
                            .add(owner);
                }
            }
        }
    }

    /** Whether there is an array of the struct. */
    boolean existOf(StructModel struct) {
        return !arrays(struct).isEmpty();
    }

    /**
     * Whether the struct is nothing but an element of arrays. The loop over an array has its code then: the JIT compiles
     * the two as one, and does not call a method for each element because it compiled that one first. A wide
     * struct is too large for that.
     */
    boolean areAllOf(StructModel struct) {
        return existOf(struct)
                && struct.direct() == null
                && !struct.isWide()
                && fields(struct).stream().allMatch(FieldModel::isArray);
    }

    /** Returns the forms that arrays of the struct have. */
    List<ArrayForm> forms(StructModel struct) {
        return owners.getOrDefault(struct, Set.of()).stream()
                .flatMap(owner -> fields(owner, struct)
                        .filter(FieldModel::isArray)
                        .map(field -> new ArrayForm(span.isFlexible(owner), field.isStructSet())))
                .distinct()
                .toList();
    }

    /** Whether null can be encoded for one of them. */
    boolean areNullable(StructModel struct) {
        return arrays(struct).stream()
                .anyMatch(field -> !field.schema().nullable().isNone());
    }

    /** The type that their methods take and return, with {@code @Nullable} where one of them has that. */
    TypeName type(StructModel struct) {
        return NullableTypes.likeOneOf(
                arrays(struct), ParameterizedTypeName.get(ClassName.get(List.class), struct.valueType()));
    }

    /** Returns the call that reads an array's length, and checks it against the fewest bytes that an element takes. */
    CodeBlock readLength(StructModel struct, String prefix) {
        int version = span.versions().lowest();
        int minimum = new MinimumSizes(message.schema(), version).ofElement(struct.schema(), span.flexible());
        return CodeBlock.of("in.read$LArrayLength($L)", prefix, minimum);
    }

    /** Emits the check that rejects more elements without bytes than a reader accepts. */
    void limitEmptyElements(StructModel struct, ArrayForm form, MethodBody body) {
        CodeBlock isTooLong = CodeBlock.of("size > $T.MAX_EMPTY_ELEMENTS", RuntimeNames.OUTPUT);
        for (CodeBlock condition : body.branch(version -> isEmpty(struct, version) ? isTooLong : CodeBlock.of(""))
                .conditions()) {
            body.begin("if ($L)", condition);
            body.statement("out.limitEmptyElements(at, size, $L)", form.compact());
            body.end();
        }
    }

    /** Returns whether the struct takes no bytes in a version. */
    private boolean isEmpty(StructModel struct, int version) {
        return !span.isFlexible(struct)
                && struct.schemaFields().stream()
                        .filter(field -> field.schema().isPositional(version))
                        .allMatch(field -> field.carrier() == Carrier.STRUCT
                                && !field.schema().isNullable(version)
                                && isEmpty(field.struct(), version));
    }

    private List<FieldModel> arrays(StructModel struct) {
        return fields(struct).stream().filter(FieldModel::isArray).toList();
    }

    /** The fields that hold the struct, or arrays of it. */
    private List<FieldModel> fields(StructModel struct) {
        return owners.getOrDefault(struct, Set.of()).stream()
                .flatMap(owner -> fields(owner, struct))
                .toList();
    }

    private Stream<FieldModel> fields(StructModel owner, StructModel struct) {
        return owner.fields().stream()
                .filter(field -> struct.equals(field.struct()))
                .filter(field -> span.versionsOf(owner).stream().anyMatch(field.schema()::isPresent));
    }
}
