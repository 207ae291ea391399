package dev.wirecord.processor.emit;

import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.CodeBlock;
import com.palantir.javapoet.MethodSpec;
import com.palantir.javapoet.TypeName;
import dev.wirecord.processor.model.ClassAccess;
import dev.wirecord.processor.model.ClassAccess.Mode;
import dev.wirecord.processor.model.FieldModel;
import dev.wirecord.processor.model.StructModel;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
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
        this.instance = variable("instance");
    }

    private String variable(String preferred) {
        boolean isTaken = struct.components().stream().map(locals::of).anyMatch(preferred::equals);
        return isTaken ? variable(preferred + "_") : preferred;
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

    /**
     * Returns the factory, its parts, and the method that it falls back to. It sets every field, also to null, so that an initializer
     * never changes a decoded value. The exceptions are final fields, and a missing primitive of an event by name.
     *
     * @param isSet emits the condition that a value is not its field's default
     */
    List<MethodSpec> factories(BiFunction<FieldModel, CodeBlock, CodeBlock> isSet) {
        FieldWrites writes = new FieldWrites(this, access, isSet);
        MethodSpec.Builder factory = creating(factoryName(struct)).addCode(orderChecks());
        if (!writes.callsSetters()) {
            return withParts(writes, returning(factory.addCode(writes.plain()).addCode(writes.finish())));
        }
        MethodSpec fallback =
                returning(creating("restore" + struct.schema().name()).addCode(writes.restoring(variable("restorer"))));
        String isIntact = variable("isIntact");
        factory.addStatement("boolean $N", isIntact)
                .beginControlFlow("try")
                .addCode(writes.checked(isIntact))
                .nextControlFlow("catch ($T $N)", RuntimeException.class, variable("e"))
                .addComment("$N throws it again, unless it is about a null that needs no setter.", fallback)
                .addStatement("$N = false", isIntact)
                .endControlFlow()
                .beginControlFlow("if (!$N)", isIntact)
                .addStatement("$N = $N($L)", instance, fallback, join(struct.components(), this::parameter, ",$W"))
                .endControlFlow();
        return withParts(writes, returning(factory.addCode(writes.finish())), fallback);
    }

    private static List<MethodSpec> withParts(FieldWrites writes, MethodSpec... methods) {
        return Stream.concat(Stream.of(methods), writes.parts().stream()).toList();
    }

    /** Begins a method that takes all components and creates the instance. */
    private MethodSpec.Builder creating(String name) {
        MethodSpec.Builder method = MethodSpec.methodBuilder(name)
                .addModifiers(Modifier.PRIVATE, Modifier.STATIC)
                .returns(struct.className());
        struct.components().forEach(component -> method.addParameter(type(component), locals.of(component)));
        return method.addStatement(
                "$T $N = $L($L)",
                struct.className(),
                instance,
                access.factory() == null
                        ? CodeBlock.of("new $T", struct.className())
                        : CodeBlock.of("$T.$N", struct.className(), access.factory()),
                join(access.parameters(), this::argument, ",$W"));
    }

    private MethodSpec returning(MethodSpec.Builder method) {
        return method.addStatement("return $N", instance).build();
    }

    /** Returns the statements that reject an instance in a variable if decoding could not fill its final collections. */
    CodeBlock requireFillable(String variable) {
        CodeBlock.Builder code = CodeBlock.builder();
        access.writes().forEach((component, write) -> {
            if (write.mode() == Mode.FILL && access.getters().containsKey(component)) {
                CodeBlock getter = Instances.read(struct, variable, component);
                code.addStatement("$T.requireFillable($L, $L, $L)", CLASS_VALUES, place(component), getter, getter);
            }
        });
        return code.build();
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

    CodeBlock parameter(String component) {
        return CodeBlock.of("$N", locals.of(component));
    }

    CodeBlock value(String component) {
        String getter = access.getters().get(component);
        return getter != null ? CodeBlock.of("$N.$N()", instance, getter) : CodeBlock.of("$N.$N", instance, component);
    }

    /** Returns the value for the instance. */
    CodeBlock argument(String component) {
        FieldModel field = struct.field(component);
        return field == null ? parameter(component) : MutableValues.of(field, parameter(component));
    }

    /** Returns the arguments that name a field in an error. */
    CodeBlock place(String component) {
        return CodeBlock.of("$S, $S", struct.schema().name(), Accessors.pathName(struct.field(component)));
    }

    boolean keepsInitializer(String component) {
        return !component.equals(struct.taggedFields()) && struct.keepsInitializer(struct.field(component));
    }

    StructModel struct() {
        return struct;
    }

    LocalNames locals() {
        return locals;
    }

    String instance() {
        return instance;
    }

    TypeName type(String component) {
        return ConstructorCall.type(struct, component);
    }
}
