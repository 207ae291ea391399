package dev.wirecord.processor.emit;

import com.palantir.javapoet.CodeBlock;
import com.palantir.javapoet.MethodSpec;
import com.palantir.javapoet.TypeName;
import dev.wirecord.processor.model.FieldModel;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import javax.lang.model.element.Modifier;

/**
 * Emits the methods that write a list of numbers, UUIDs or bytes with its length. The runtime reads the list once for the
 * length and again for the elements, so these methods ensure that the two agree.
 */
final class ScalarLists {

    private record Method(String prefix, String elements, List<FieldModel> fields) {}

    private final SortedMap<String, Method> methods = new TreeMap<>();

    /** Returns the call that writes a list. */
    CodeBlock put(FieldModel field, CodeBlock value, boolean compact) {
        String prefix = Encodings.prefix(compact, false);
        String name = "put" + prefix + Encodings.elements(field, false);
        methods.computeIfAbsent(name, any -> new Method(prefix, Encodings.elements(field, compact), new ArrayList<>()))
                .fields
                .add(field);
        return CodeBlock.of("$N(out, at, $L)", name, value);
    }

    /** Returns the methods that have been called. */
    List<MethodSpec> methods() {
        List<MethodSpec> all = new ArrayList<>();
        methods.forEach((name, method) -> {
            if (method.elements.equals("Int32List")) {
                MethodSpec general = anyList(name + "OfAnyClass", method);
                all.addAll(List.of(fewInt32s(name, method, general), general));
            } else {
                all.add(anyList(name, method));
            }
        });
        return all;
    }

    /**
     * Emits the shortcut for short lists, such as replicas. It is the codec's own, so that the JIT profiles only its lists, and
     * leaves the code for other lists out of the surrounding loop.
     */
    private static MethodSpec fewInt32s(String name, Method method, MethodSpec general) {
        return signature(name, method)
                .addJavadoc(
                        "Puts numbers, short lists first. The JIT learns for this codec alone how long its lists are.\n")
                .addStatement(
                        "return values instanceof $T few$W? few.put$LList(out, at)$W: $N(out, at, values)",
                        RuntimeNames.FEW_INT32S,
                        method.prefix,
                        general)
                .build();
    }

    private static MethodSpec.Builder signature(String name, Method method) {
        return MethodSpec.methodBuilder(name)
                .addModifiers(Modifier.PRIVATE, Modifier.STATIC)
                .returns(TypeName.INT)
                .addParameter(RuntimeNames.OUTPUT, "out")
                .addParameter(TypeName.INT, "at")
                .addParameter(
                        NullableTypes.likeOneOf(
                                method.fields, method.fields.get(0).wireType()),
                        "values");
    }

    private static MethodSpec anyList(String name, Method method) {
        FieldModel field = method.fields.get(0);
        CodeBlock putLength = CodeBlock.of("out.put$LLength", method.prefix);
        CodeBlock putElements = CodeBlock.of("$T.put$L", RuntimeNames.ARRAY_WRITER, method.elements);
        MethodSpec.Builder code = signature(name, method)
                .addJavadoc("Writes a length and exactly that many elements, even if the list changes meanwhile.\n")
                .beginControlFlow("if (values == null)")
                .addStatement("return $L(at, -1)", putLength)
                .endControlFlow();
        // The size of such elements tells how many were written, so an unchanged list needs no copy.
        if (field.scalar().isFixedSize()) {
            code.addStatement("int size = values.size()")
                    .addStatement("int start = $L(at, size)", putLength)
                    .addStatement("int end = $L(out, start, values)", putElements)
                    .beginControlFlow(
                            "if (end - start == size * $LL)", field.scalar().size())
                    .addStatement("return end")
                    .endControlFlow();
        }
        return code.addStatement("$T copy = new $T<>(values)", field.wireType(), ArrayList.class)
                .addStatement("return $L(out, $L(at, copy.size()), copy)", putElements, putLength)
                .build();
    }
}
