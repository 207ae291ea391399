package dev.wirecord.processor.emit;

import com.palantir.javapoet.AnnotationSpec;
import com.palantir.javapoet.CodeBlock;
import com.palantir.javapoet.FieldSpec;
import com.palantir.javapoet.MethodSpec;
import com.palantir.javapoet.TypeName;
import com.palantir.javapoet.TypeSpec;
import dev.wirecord.processor.model.FieldModel;
import dev.wirecord.processor.model.ReleasedMembers;
import dev.wirecord.processor.model.StructModel;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.lang.model.element.Modifier;
import org.jspecify.annotations.Nullable;

/** Adds to an imported record what programs of earlier releases need. */
public final class ReleasedMembersEmitter {

    /**
     * The private constant that has the map keys of all releases. The index is generated from the record in a later round,
     * and an annotation attribute would be public API.
     */
    public static final String KEYS_CONSTANT = "WIRECORD_INDEX_KEYS";

    private ReleasedMembersEmitter() {}

    /** Returns the lists of components in a value of {@link #KEYS_CONSTANT}. */
    public static List<List<String>> parseKeys(String constant) {
        return Stream.of(constant.split(" ", -1))
                .map(key -> List.of(key.split(",", -1)))
                .toList();
    }

    static void add(
            TypeSpec.Builder record,
            StructModel struct,
            ReleasedMembers members,
            Function<FieldModel, TypeName> types) {
        members.constructors().stream()
                .filter(parameters -> !parameters.equals(struct.components()))
                .forEach(parameters -> record.addMethod(constructor(struct, parameters, types)));

        if (!members.keys().isEmpty() && !members.keys().equals(List.of(IndexEmitter.keyOf(struct)))) {
            String keys =
                    members.keys().stream().map(key -> String.join(",", key)).collect(Collectors.joining(" "));
            record.addField(
                    FieldSpec.builder(String.class, KEYS_CONSTANT, Modifier.PRIVATE, Modifier.STATIC, Modifier.FINAL)
                            .addAnnotation(AnnotationSpec.builder(SuppressWarnings.class)
                                    .addMember("value", "$S", "unused")
                                    .build())
                            .initializer("$S", keys)
                            .build());
        }
    }

    private static MethodSpec constructor(
            StructModel struct, List<String> parameters, Function<FieldModel, TypeName> types) {
        MethodSpec.Builder constructor = MethodSpec.constructorBuilder()
                .addJavadoc(
                        "Creates the record from the components of an earlier release; the others get their defaults.\n\n")
                .addJavadoc(
                        "@deprecated A copy made with this constructor loses the newer components. Use the builder.\n")
                .addAnnotation(Deprecated.class)
                .addModifiers(Modifier.PUBLIC);
        for (String name : parameters) {
            FieldModel field = struct.field(name);
            constructor.addParameter(field == null ? RuntimeNames.TAGGED_FIELDS : types.apply(field), name);
        }
        List<CodeBlock> arguments = struct.components().stream()
                .map(name -> parameters.contains(name) ? CodeBlock.of("$N", name) : defaultOf(struct.field(name)))
                .toList();
        return constructor
                .addStatement("this($L)", CodeBlock.join(arguments, ",$W"))
                .build();
    }

    /** Returns the default of a field, or of the unknown tagged fields for null. Imported records accept any value. */
    private static CodeBlock defaultOf(@Nullable FieldModel field) {
        if (field == null) {
            return CodeBlock.of("$T.EMPTY", RuntimeNames.TAGGED_FIELDS);
        }
        return Defaults.isStruct(field)
                ? Defaults.struct(field.struct(), (owner, each) -> defaultOf(each), Factories.NONE)
                : Defaults.value(field);
    }
}
