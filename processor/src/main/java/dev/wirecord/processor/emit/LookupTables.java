package dev.wirecord.processor.emit;

import com.palantir.javapoet.CodeBlock;
import com.palantir.javapoet.FieldSpec;
import com.palantir.javapoet.ParameterizedTypeName;
import com.palantir.javapoet.TypeName;
import dev.wirecord.processor.conversion.NamedEnumConversion;
import dev.wirecord.processor.conversion.SealedConversion;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import javax.lang.model.element.Modifier;

/** Collects the constants in which a generated class looks up the names of enums and the cases of sealed interfaces. */
final class LookupTables {

    private static final String ENUM_PREFIX = "ENUM_";
    private static final String CASES_PREFIX = "CASES_";

    // An argument for each name could exceed the size limit of the static initializer, and one for all that of a
    // string.
    private static final int MAX_LIST_CHARS = 2_000;

    private final Map<Object, FieldSpec> constants = new LinkedHashMap<>();
    private final Set<String> taken = new HashSet<>();

    /** Returns whether a variable with this name could hide one of the constants. */
    static boolean isReserved(String name) {
        return name.startsWith(ENUM_PREFIX) || name.startsWith(CASES_PREFIX);
    }

    /** Returns the {@code EnumNames} constant for a set of names. */
    CodeBlock names(Collection<String> names) {
        List<String> sorted = names.stream().sorted().toList();
        return constant(
                sorted,
                ENUM_PREFIX + "NAMES",
                RuntimeNames.ENUM_NAMES,
                () -> CodeBlock.of("$T.of($Z$L)", RuntimeNames.ENUM_NAMES, lists(sorted)));
    }

    /** Returns the {@code EnumCodec} constant of an enum. */
    CodeBlock codec(NamedEnumConversion constants) {
        String fallback = constants.fallback();
        return constant(
                constants,
                ENUM_PREFIX + MethodNames.upperUnderscore(constants.javaType().simpleName()),
                ParameterizedTypeName.get(RuntimeNames.ENUM_CODEC, constants.javaType()),
                () -> CodeBlock.of(
                        "$T.of($Z$T.class,$W$L,$W$L)$L",
                        RuntimeNames.ENUM_CODEC,
                        constants.javaType(),
                        fallback == null ? "null" : Literals.of(fallback),
                        lists(constants.names()),
                        storedNames(constants)));
    }

    private static CodeBlock storedNames(NamedEnumConversion constants) {
        List<String> pairs = new ArrayList<>();
        constants.renamed().forEach((stored, constant) -> pairs.add(constant + "=" + stored));
        return pairs.isEmpty() ? CodeBlock.of("") : CodeBlock.of("$Z.withStoredNames($L)", lists(pairs));
    }

    /** Returns the {@code SealedCases} constant of a sealed interface, whose struct has the given name. */
    CodeBlock cases(SealedConversion sealed, String struct) {
        return constant(
                sealed,
                CASES_PREFIX + MethodNames.upperUnderscore(sealed.javaType().simpleName()),
                RuntimeNames.SEALED_CASES,
                () -> CodeBlock.of(
                        "$T.of($Z$S,$W$T.class,$W$L$L)",
                        RuntimeNames.SEALED_CASES,
                        struct,
                        sealed.javaType(),
                        sealed.isContiguous()
                                ? ""
                                : CodeBlock.of(
                                        "new int[] {$L},$W",
                                        sealed.codes().stream()
                                                .map(code -> CodeBlock.of("$L", code))
                                                .collect(CodeBlock.joining(",$W"))),
                        sealed.cases().stream()
                                .map(each -> CodeBlock.of("$T.class", each.type()))
                                .collect(CodeBlock.joining(",$W"))));
    }

    private CodeBlock constant(Object key, String preferred, TypeName type, Supplier<CodeBlock> initializer) {
        return CodeBlock.of(
                "$N",
                constants.computeIfAbsent(
                        key,
                        any -> FieldSpec.builder(type, claim(preferred))
                                .addModifiers(Modifier.PRIVATE, Modifier.STATIC, Modifier.FINAL)
                                .initializer(initializer.get())
                                .build()));
    }

    private String claim(String preferred) {
        String name = preferred;
        for (int i = 2; !taken.add(name); i++) {
            name = preferred + "_" + i;
        }
        return name;
    }

    List<FieldSpec> fields() {
        return List.copyOf(constants.values());
    }

    private static CodeBlock lists(List<String> names) {
        List<CodeBlock> lists = new ArrayList<>();
        String list = "";
        for (String name : names) {
            if (!list.isEmpty() && list.length() + name.length() >= MAX_LIST_CHARS) {
                lists.add(Literals.of(list));
                list = "";
            }
            list = list.isEmpty() ? name : list + "," + name;
        }
        lists.add(Literals.of(list));
        return CodeBlock.join(lists, ",$W");
    }
}
