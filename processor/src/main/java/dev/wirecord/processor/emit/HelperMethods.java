package dev.wirecord.processor.emit;

import com.palantir.javapoet.CodeBlock;
import com.palantir.javapoet.MethodSpec;
import com.palantir.javapoet.TypeName;
import dev.wirecord.processor.conversion.CodeScope;
import dev.wirecord.processor.conversion.NamedEnumConversion;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import javax.lang.model.element.Modifier;

/** Collects the private methods that conversions add to a generated class, each once and under a unique name. */
final class HelperMethods implements CodeScope {

    private final Map<String, MethodSpec> methods = new LinkedHashMap<>();
    private final Set<String> taken;
    private final LookupTables tables = new LookupTables();

    /** Creates an empty collection whose methods avoid the {@code reserved} names. */
    HelperMethods(Collection<String> reserved) {
        this.taken = new HashSet<>(reserved);
    }

    /** Creates an empty collection for the same class as {@code other}. Their methods never share a name. */
    HelperMethods(HelperMethods other) {
        this.taken = other.taken;
    }

    @Override
    public String method(String name, TypeName returns, TypeName parameter, CodeBlock body) {
        return add(MethodSpec.methodBuilder(MethodNames.uncapitalised(name))
                .returns(returns)
                .addParameter(parameter, "value")
                .addCode(body));
    }

    /** Adds a method as private and static, and returns its final name. */
    String add(MethodSpec.Builder method) {
        MethodSpec base = method.addModifiers(Modifier.PRIVATE, Modifier.STATIC).build();
        for (int i = 1; ; i++) {
            String name = i == 1 ? base.name() : base.name() + i;
            // setName resets the return type.
            MethodSpec named = method.setName(name).returns(base.returnType()).build();
            if (taken.add(name)) {
                methods.put(name, named);
            }
            MethodSpec existing = methods.get(name);
            // The types come first, because equals prints both methods.
            if (existing != null && types(existing).equals(types(named)) && existing.equals(named)) {
                return name;
            }
        }
    }

    private static List<TypeName> types(MethodSpec method) {
        List<TypeName> types = new ArrayList<>(List.of(method.returnType()));
        method.parameters().forEach(parameter -> types.add(parameter.type()));
        return types;
    }

    @Override
    public CodeBlock enumCodec(NamedEnumConversion constants) {
        return tables.codec(constants);
    }

    @Override
    public CodeBlock literal(Object constant) {
        return Literals.of(constant);
    }

    @Override
    public CodeBlock isEqual(CodeBlock wire, Object constant) {
        return Comparisons.isEqual(wire, constant);
    }

    List<MethodSpec> all() {
        return List.copyOf(methods.values());
    }

    /** Returns the constants that the methods use. */
    LookupTables tables() {
        return tables;
    }

    /** Emits {@code body} with a handler for the unchecked exception {@code e}. */
    static CodeBlock guarded(CodeBlock body, CodeBlock handler) {
        return CodeBlock.builder()
                .beginControlFlow("try")
                .add(body)
                .nextControlFlow("catch ($T e)", RuntimeException.class)
                .addStatement(handler)
                .endControlFlow()
                .build();
    }

    static CodeBlock returning(CodeBlock value) {
        return CodeBlock.builder().addStatement("return $L", value).build();
    }
}
