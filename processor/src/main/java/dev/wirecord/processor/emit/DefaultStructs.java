package dev.wirecord.processor.emit;

import com.palantir.javapoet.ArrayTypeName;
import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.CodeBlock;
import com.palantir.javapoet.FieldSpec;
import com.palantir.javapoet.MethodSpec;
import dev.wirecord.processor.conversion.OptionalConversion;
import dev.wirecord.processor.conversion.UserConversion;
import dev.wirecord.processor.model.Carrier;
import dev.wirecord.processor.model.FieldModel;
import dev.wirecord.processor.model.StructModel;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import javax.lang.model.element.Modifier;

/**
 * The structs that are defaults of fields, and the methods that make them. A record may check its values and refuse its
 * own defaults, which matters to nobody who sets the field: so each is made when it is first needed.
 */
final class DefaultStructs {

    // With the names of their methods. Within a message structs have names of their own, in a record alone they may
    // not.
    private final Map<StructModel, String> structs = new LinkedHashMap<>();
    private final UniqueNames scope;

    /** Creates an empty collection whose methods avoid the {@code reserved} names. */
    DefaultStructs(Collection<String> reserved) {
        this.scope = new UniqueNames(reserved, "Value");
    }

    /** Adds what the default of a field needs: nothing, or a struct and those that are defaults within it. */
    void add(FieldModel lowered) {
        FieldModel field = lowered.declared();
        if (Defaults.isStruct(field)) {
            field.struct().fields().forEach(this::add);
            structs.computeIfAbsent(field.struct(), struct -> scope.claim(MethodNames.defaultOf(struct)));
        }
    }

    /** Returns the names of the methods. */
    Stream<String> names() {
        return structs.values().stream();
    }

    /** Every struct once, each behind those within it. */
    Set<StructModel> all() {
        return structs.keySet();
    }

    /** Returns a builder's expression for the default of a field that has been added. */
    CodeBlock value(FieldModel field) {
        return Defaults.value(field, structs::get, ClassName.get(List.class));
    }

    /** Methods that make a new struct at every call. */
    List<MethodSpec> makers(BiFunction<StructModel, FieldModel, CodeBlock> arguments, Factories factories) {
        return all().stream().map(struct -> maker(struct, arguments, factories)).toList();
    }

    /** The arrays of one element in which the methods of {@link #keepers} keep the structs. */
    List<FieldSpec> kept() {
        List<FieldSpec> fields = new ArrayList<>();
        for (StructModel struct :
                all().stream().filter(DefaultStructs::isImmutable).toList()) {
            fields.add(FieldSpec.builder(ArrayTypeName.of(struct.className()), MethodNames.defaultConstant(struct))
                    .addModifiers(Modifier.PRIVATE, Modifier.STATIC, Modifier.FINAL)
                    .initializer("new $T[1]", struct.className())
                    .build());
        }
        return fields;
    }

    /** Methods that return a default struct. They cache it only if decoded messages can safely share it. */
    List<MethodSpec> keepers(BiFunction<StructModel, FieldModel, CodeBlock> arguments, Factories factories) {
        return all().stream()
                .map(struct -> isImmutable(struct)
                        ? keeper(struct, arguments, factories)
                        : maker(struct, arguments, factories))
                .toList();
    }

    /** Returns whether a record that holds the defaults has no mutable part, whatever its constructor has done. */
    private static boolean isImmutable(StructModel struct) {
        return Instances.isImmutable(struct)
                && struct.fields().stream().map(FieldModel::declared).allMatch(DefaultStructs::isImmutable);
    }

    private static boolean isImmutable(FieldModel field) {
        if (field.conversion() instanceof UserConversion) {
            return false;
        }
        if (field.isJavaNullByDefault() || field.conversion() instanceof OptionalConversion) {
            return true;
        }
        if (Defaults.isStruct(field)) {
            return isImmutable(field.struct());
        }
        // An array without elements cannot change, but a constructor may copy a collection into a mutable one.
        return field.javaType() instanceof ArrayTypeName
                || field.carrier() == Carrier.VALUE
                || (field.carrier() == Carrier.STRUCT && field.struct().isScalar());
    }

    private MethodSpec maker(
            StructModel struct, BiFunction<StructModel, FieldModel, CodeBlock> arguments, Factories factories) {
        return method(struct)
                .addCode(made(struct, CodeBlock.of("return $L", Defaults.struct(struct, arguments, factories))))
                .build();
    }

    private MethodSpec keeper(
            StructModel struct, BiFunction<StructModel, FieldModel, CodeBlock> arguments, Factories factories) {
        String kept = MethodNames.defaultConstant(struct);
        return method(struct)
                .addStatement("$T known = $N[0]", struct.className(), kept)
                .beginControlFlow("if (known == null)")
                .addCode(made(struct, CodeBlock.of("known = $L", Defaults.struct(struct, arguments, factories))))
                // A constructor may replace a default, for example with a random id.
                .beginControlFlow("if ($N(known))", MethodNames.isDefault(struct))
                .addStatement("$N[0] = known", kept)
                .endControlFlow()
                .endControlFlow()
                .addStatement("return known")
                .build();
    }

    private MethodSpec.Builder method(StructModel struct) {
        return MethodSpec.methodBuilder(structs.get(struct))
                .addModifiers(Modifier.PRIVATE, Modifier.STATIC)
                .returns(struct.className());
    }

    private static CodeBlock made(StructModel struct, CodeBlock statement) {
        return CodeBlock.builder()
                .beginControlFlow("try")
                .addStatement("$L", statement)
                .nextControlFlow("catch ($T e)", RuntimeException.class)
                .addStatement("throw $T.refusedDefault($T.class, e)", RuntimeNames.INVALID_VALUE, struct.className())
                .endControlFlow()
                .build();
    }
}
