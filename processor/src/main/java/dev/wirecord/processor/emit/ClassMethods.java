package dev.wirecord.processor.emit;

import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.CodeBlock;
import com.palantir.javapoet.MethodSpec;
import com.palantir.javapoet.ParameterizedTypeName;
import com.palantir.javapoet.TypeName;
import dev.wirecord.processor.conversion.CollectionConversion;
import dev.wirecord.processor.conversion.Conversion;
import dev.wirecord.processor.conversion.ListConversion;
import dev.wirecord.processor.conversion.MapConversion;
import dev.wirecord.processor.conversion.OptionalConversion;
import dev.wirecord.processor.conversion.Plain;
import dev.wirecord.processor.conversion.SetConversion;
import dev.wirecord.processor.conversion.StructSetConversion;
import dev.wirecord.processor.model.ClassAccess;
import dev.wirecord.processor.model.FieldModel;
import dev.wirecord.processor.model.StructModel;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Collectors;
import javax.lang.model.element.Modifier;

/** Emits the methods that give a class the shape of a record: a factory with all components, and an accessor for each. */
final class ClassMethods {

    static final ClassName CLASS_VALUES = ClassName.get("dev.wirecord.codec", "ClassValues");

    private final StructModel struct;
    private final ClassAccess access;
    private final LocalNames locals;
    private final String instance;

    ClassMethods(StructModel struct, ClassAccess access) {
        this.struct = struct;
        this.access = access;
        this.locals = new LocalNames(struct);
        List<String> taken = struct.components().stream().map(locals::of).toList();
        String name = "instance";
        while (taken.contains(name)) {
            name += "_";
        }
        this.instance = name;
    }

    static String factoryName(StructModel struct) {
        return "new" + struct.schema().name();
    }

    static String accessorName(String component) {
        return component + "Field";
    }

    /** Returns the accessors of the fields without a getter. Emitters must not emit {@code variable.field.member}. */
    List<MethodSpec> accessors() {
        return struct.components().stream()
                .filter(component -> !access.getters().containsKey(component))
                .map(component -> MethodSpec.methodBuilder(accessorName(component))
                        .addModifiers(Modifier.PRIVATE, Modifier.STATIC)
                        .returns(type(component))
                        .addParameter(struct.className(), instance)
                        .addStatement("return $L", value(component))
                        .build())
                .toList();
    }

    /** Returns the factory. It sets every field, also to null, so that an initializer never changes a decoded value. The exception is a missing primitive of an event by name. */
    MethodSpec factory() {
        MethodSpec.Builder method = MethodSpec.methodBuilder(factoryName(struct))
                .addModifiers(Modifier.PRIVATE, Modifier.STATIC)
                .returns(struct.className());
        struct.components().forEach(component -> method.addParameter(type(component), locals.of(component)));
        method.addStatement(
                "$1T $2N = new $1T($3L)",
                struct.className(),
                instance,
                join(access.parameters(), this::argument, ",$W"));
        method.addCode(orderChecks());
        for (String component : struct.components()) {
            String setter = access.setters().get(component);
            boolean isOptional =
                    !component.equals(struct.taggedFields()) && struct.keepsInitializer(struct.field(component));
            if (isOptional) {
                // Unboxed, so that the call selects the setter with the field's type.
                CodeBlock value = CodeBlock.of(
                        "$L.$LValue()",
                        parameter(component),
                        type(component).unbox().withoutAnnotations());
                method.beginControlFlow("if ($L != null)", parameter(component))
                        .addStatement(
                                setter != null ? "$N.$N($L)" : "$N.$N = $L",
                                instance,
                                setter != null ? setter : component,
                                value)
                        .endControlFlow();
            } else if (setter != null) {
                method.addStatement("$N.$N($L)", instance, setter, argument(component));
            } else if (!access.parameters().contains(component)) {
                method.addStatement("$N.$N = $L", instance, component, argument(component));
            }
        }
        return method.addStatement("return $N", instance).build();
    }

    /** Checks the parameters that have one type, because reordering them changes nothing that javac or the JVM checks. */
    private CodeBlock orderChecks() {
        Map<TypeName, List<String>> byType = access.parameters().stream()
                .collect(Collectors.groupingBy(
                        component -> type(component).withoutAnnotations(), LinkedHashMap::new, Collectors.toList()));
        CodeBlock.Builder code = CodeBlock.builder();
        byType.forEach((type, group) -> {
            if (group.size() > 1) {
                Function<String, CodeBlock> differs = component -> type.isPrimitive()
                        ? CodeBlock.of("$L != $L", value(component), parameter(component))
                        : CodeBlock.of("!$T.equals($L, $L)", Objects.class, value(component), parameter(component));
                // A permutation moves at least two, so the last one needs no comparison.
                code.beginControlFlow("if ($L)", join(group.subList(0, group.size() - 1), differs, "\n|| "))
                        .addStatement(
                                "$1T.requireSameOrder($2T.class,$W$3T.asList($4L),$W$3T.asList($5L))",
                                CLASS_VALUES,
                                struct.className(),
                                Arrays.class,
                                join(group, this::parameter, ",$W"),
                                join(group, this::value, ",$W"))
                        .endControlFlow();
            }
        });
        return code.build();
    }

    private static CodeBlock join(List<String> components, Function<String, CodeBlock> code, String separator) {
        return components.stream().map(code).collect(CodeBlock.joining(separator));
    }

    private CodeBlock parameter(String component) {
        return CodeBlock.of("$N", locals.of(component));
    }

    private CodeBlock value(String component) {
        String getter = access.getters().get(component);
        return getter != null ? CodeBlock.of("$N.$N()", instance, getter) : CodeBlock.of("$N.$N", instance, component);
    }

    /** Returns the value for the instance, with the mutable collections that the authors of a class expect. */
    private CodeBlock argument(String component) {
        int depth = component.equals(struct.taggedFields()) ? 0 : depth(struct.field(component));
        if (depth == 0) {
            return parameter(component);
        }
        return isList(type(component))
                ? CodeBlock.of("$T.mutableList($L)", CLASS_VALUES, parameter(component))
                : CodeBlock.of("$T.mutable($L, $L)", CLASS_VALUES, parameter(component), depth);
    }

    private static int depth(FieldModel field) {
        return depth(field.conversion(), field);
    }

    /** Returns how many collections, and optionals around them, are nested in a value before any wrapper or adapter. */
    private static int depth(Conversion conversion, FieldModel field) {
        if (conversion instanceof OptionalConversion optional) {
            int inner = depth(optional.inner(), field);
            return inner == 0 || optional.isNullWhenEmpty() ? inner : inner + 1;
        }
        if (conversion instanceof MapConversion) {
            return 1 + depth(field.struct().field("value"));
        }
        boolean isCollection = conversion instanceof Plain
                ? isList(conversion.javaType())
                : conversion instanceof ListConversion
                        || conversion instanceof CollectionConversion
                        || conversion instanceof SetConversion
                        || conversion instanceof StructSetConversion;
        return isCollection ? 1 : 0;
    }

    private static boolean isList(TypeName type) {
        return type instanceof ParameterizedTypeName generic
                && generic.rawType().withoutAnnotations().equals(ClassName.get(List.class));
    }

    private TypeName type(String component) {
        return ConstructorCall.type(struct, component);
    }
}
