package dev.wirecord.processor.emit;

import com.palantir.javapoet.CodeBlock;
import com.palantir.javapoet.FieldSpec;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import javax.lang.model.element.Modifier;

/** Collects the {@code EnumNames} constants of a generated class. */
final class EnumTables {

    static final String PREFIX = "ENUM_NAMES_";

    // An argument for each name could exceed the size limit of the static initializer, and one for all that of a
    // string.
    private static final int MAX_LIST_CHARS = 2_000;

    private final Map<List<String>, String> constants = new LinkedHashMap<>();

    /** Returns the constant for a set of names. */
    CodeBlock of(Collection<String> names) {
        return CodeBlock.of(
                "$N",
                constants.computeIfAbsent(names.stream().sorted().toList(), any -> PREFIX + (constants.size() + 1)));
    }

    List<FieldSpec> fields() {
        List<FieldSpec> fields = new ArrayList<>();
        constants.forEach((names, constant) -> fields.add(FieldSpec.builder(RuntimeNames.ENUM_NAMES, constant)
                .addModifiers(Modifier.PRIVATE, Modifier.STATIC, Modifier.FINAL)
                .initializer("$T.of($Z$L)", RuntimeNames.ENUM_NAMES, lists(names))
                .build()));
        return fields;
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
