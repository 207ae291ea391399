package dev.wirecord.processor.emit;

import com.palantir.javapoet.CodeBlock;
import com.palantir.javapoet.MethodSpec;
import com.palantir.javapoet.TypeName;
import dev.wirecord.processor.conversion.ArrayConversion;
import dev.wirecord.processor.model.Carrier;
import dev.wirecord.processor.model.FieldModel;
import dev.wirecord.processor.model.StructModel;
import dev.wirecord.schema.FieldSchema;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;

/**
 * Emits the method that refuses a struct whose values a version cannot carry, before anything of it is written.
 *
 * <p>A null that cannot be written without being used, such as a struct's or a string's, needs no question of its own:
 * its use fails, the message is put once more, and then the output looks for nulls, so that the error can name the field.
 */
final class RepresentableEmitter {

    /** The name of a {@code TaggedFields} component in error paths. */
    private static final String TAG_SECTION = "taggedFields";

    private final MethodNames names;
    private final Accessors accessors;
    private final MethodBody.VersionTakers takers;
    private final boolean isRequest;
    private final Set<String> emitted = new HashSet<>();
    private final Set<String> outputTakers = new HashSet<>();

    /**
     * Begins with the first struct of a codec.
     *
     * @param isRequest whether the message is a request: of others nobody chooses the version by what they hold
     */
    RepresentableEmitter(MethodNames names, Accessors accessors, MethodBody.VersionTakers takers, boolean isRequest) {
        this.names = names;
        this.accessors = accessors;
        this.takers = takers;
        this.isRequest = isRequest;
    }

    /** Emits the checks of a struct, after {@link #struct} has been called for it. */
    void check(StructModel struct, String variable, MethodBody body) {
        String method = name(struct);
        if (emitted.contains(method)) {
            body.statement(
                    "$L",
                    outputTakers.contains(method) ? body.call(method, "out", variable) : body.call(method, variable));
        } else if (!struct.synthetic()) {
            refuseNullStruct(struct, variable, body);
        }
    }

    private static void refuseNullStruct(StructModel struct, String variable, MethodBody body) {
        body.statement("requireNonNull($N, $S)", variable, struct.schema().name());
        CodeBlock exact = Instances.requireExact(struct, variable);
        if (!exact.isEmpty()) {
            body.add(exact);
        }
    }

    /**
     * Returns the method for one struct; empty if it would only reject a null struct, or repeat the checks of a conversion.
     *
     * @param versions the versions in which the struct occurs
     * @param isFlexible whether a version has tag sections
     */
    Optional<MethodSpec> struct(StructModel struct, List<Integer> versions, IntPredicate isFlexible) {
        if (struct.synthetic()) {
            return Optional.empty();
        }
        MethodBody body = new MethodBody(takers, versions, struct, SplitMethod.Result.NONE);
        String parameter = names.variable(struct);
        refuseNullStruct(struct, parameter, body);
        int withoutFields = body.size();
        boolean looksForNulls = looksForNulls(struct);
        if (looksForNulls) {
            body.begin("if (out.looksForNulls())");
            refuseUsedNulls(struct, parameter, body);
        }
        boolean refusesDrops = refuseDropped(struct, versions, parameter, body);
        if (looksForNulls) {
            body.end();
        }
        body.forEach(struct.fields(), field -> {
            CodeBlock value = accessors.javaValue(parameter, field);
            if (!isUsed(field) && !field.isSelf()) {
                refuseNull(field, value, body);
            }
            refuseAbsent(field, value, body);
        });
        if (struct.keepsTaggedFields()) {
            CodeBlock value = Accessors.taggedFields(struct, parameter);
            refuse(
                    body,
                    version -> isFlexible.test(version) ? CodeBlock.of("") : CodeBlock.of("!$L.isEmpty()", value),
                    CodeBlock.of("$T.taggedFieldsNotInVersion($S)", RuntimeNames.UNSUPPORTED_VERSION, TAG_SECTION));
        }
        if (body.size() == withoutFields) {
            return Optional.empty();
        }
        emitted.add(name(struct));
        MethodSpec method;
        if (looksForNulls || refusesDrops) {
            outputTakers.add(name(struct));
            method = body.toMethod(
                    name(struct), TypeName.VOID, RuntimeNames.OUTPUT, "out", struct.className(), parameter);
        } else {
            method = body.toMethod(name(struct), TypeName.VOID, struct.className(), parameter);
        }
        return Optional.of(method.toBuilder()
                .addJavadoc("Refuses what the version cannot carry, rather than dropping it.\n")
                .build());
    }

    private String name(StructModel struct) {
        return names.requireRepresentable(struct);
    }

    /** Whether the struct has nulls that are only looked for when the message has failed, and so wants the output. */
    private static boolean looksForNulls(StructModel struct) {
        return struct.fields().stream().anyMatch(RepresentableEmitter::isUsed);
    }

    /** Whether a null in the field, which never allows it, cannot be written: there is no encoding that takes it. */
    private static boolean isUsed(FieldModel field) {
        boolean isObject =
                field.carrier() == Carrier.STRUCT || field.carrier() == Carrier.VALUE && !field.isPrimitive();
        return isObject && !field.isConverted() && field.schema().nullable().isNone();
    }

    private void refuseUsedNulls(StructModel struct, String parameter, MethodBody body) {
        List<FieldModel> used =
                struct.fields().stream().filter(RepresentableEmitter::isUsed).toList();
        body.forEach(used, field -> refuseNull(field, accessors.javaValue(parameter, field), body));
    }

    /**
     * Refuses what is dropped otherwise, for an output that wants everything. Whether there is such a field is returned.
     */
    private boolean refuseDropped(StructModel struct, List<Integer> versions, String parameter, MethodBody body) {
        List<FieldModel> dropped = struct.fields().stream()
                .filter(field -> isRequest && field.schema().ignorable())
                .filter(field -> !versions.stream().allMatch(field.schema()::isPresent))
                .toList();
        body.forEach(dropped, field -> {
            CodeBlock isDropped = CodeBlock.of(
                    "out.refusesDrops() && $L", accessors.isGiven(field, accessors.javaValue(parameter, field)));
            refuse(
                    body,
                    version -> field.schema().isPresent(version) ? CodeBlock.of("") : isDropped,
                    notInVersion(field));
        });
        return !dropped.isEmpty();
    }

    private static CodeBlock notInVersion(FieldModel field) {
        boolean isNamedBySchema = field.conversion() instanceof ArrayConversion
                || (field.isJavaNullByDefault() && field.schema().isNullByDefault());
        if (field.isConverted() && !isNamedBySchema && !BuilderDefaults.isLazy(field)) {
            // The runtime names the default from the schema, which has only the wire value.
            CodeBlock value = field.conversion()
                    .defaultValue(field.schema(), Defaults.value(field), new HelperMethods(List.of()));
            return CodeBlock.of(
                    "$T.fieldNotInVersion($S, $S, $S)",
                    RuntimeNames.UNSUPPORTED_VERSION,
                    Accessors.pathName(field),
                    field.schema().versions(),
                    value.toString().replaceAll("(^|(?<=\\())([a-z]\\w*\\.)+", ""));
        }
        return CodeBlock.of(
                "$T.fieldNotInVersion($S, $S)",
                RuntimeNames.UNSUPPORTED_VERSION,
                Accessors.pathName(field),
                field.schema().versions());
    }

    private static void refuseNull(FieldModel field, CodeBlock value, MethodBody body) {
        FieldSchema schema = field.schema();
        if (field.isPrimitive()) {
            return;
        }
        if (field.javaNullable().isNone()) {
            CodeBlock check = CodeBlock.builder()
                    .addStatement("requireNonNull($L, $S)", value, Accessors.pathName(field))
                    .build();
            body.add(body.branch(version -> schema.isPresent(version) ? check : CodeBlock.of(""))
                    .toStatements());
            return;
        }
        refuse(
                body,
                version -> schema.isPresent(version) && !field.javaNullable().contains(version)
                        ? CodeBlock.of("$L == null", value)
                        : CodeBlock.of(""),
                CodeBlock.of(
                        "$T.nullNotInVersion($S, $S)",
                        RuntimeNames.UNSUPPORTED_VERSION,
                        Accessors.pathName(field),
                        schema.nullable().intersect(schema.versions())));
    }

    private void refuseAbsent(FieldModel field, CodeBlock value, MethodBody body) {
        FieldSchema schema = field.schema();
        if (schema.ignorable()) {
            return;
        }
        refuse(
                body,
                version -> schema.isPresent(version) ? CodeBlock.of("") : accessors.isSet(field, value),
                notInVersion(field));
    }

    /** Throws {@code error} in the versions that have a condition, when it holds. */
    private static void refuse(MethodBody body, IntFunction<CodeBlock> condition, CodeBlock error) {
        for (CodeBlock refused : body.branch(condition).conditions()) {
            body.begin("if ($L)", refused);
            body.statement("throw $L", error);
            body.end();
        }
    }
}
