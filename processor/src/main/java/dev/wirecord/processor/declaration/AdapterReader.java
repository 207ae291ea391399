package dev.wirecord.processor.declaration;

import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.TypeName;
import dev.wirecord.processor.conversion.AdapterConversion;
import dev.wirecord.processor.diagnostic.Located;
import dev.wirecord.processor.diagnostic.TypeProblem;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.ArrayType;
import javax.lang.model.type.DeclaredType;
import javax.lang.model.type.TypeMirror;
import javax.lang.model.type.WildcardType;
import javax.lang.model.util.ElementFilter;

/** Finds the methods of the adapter that a component names. It applies to the outermost types that its {@code toWire} takes. */
final class AdapterReader {

    private static final Set<String> CONTAINERS =
            Set.of("java.util.List", "java.util.Set", "java.util.Map", "java.util.Optional");

    private final ReadContext context;
    private final Located<TypeMirror> adapter;
    private final TypeReader results;

    /**
     * Creates a reader.
     *
     * @param results reads the return type of {@code toWire}, to which the adapter does not apply again
     */
    AdapterReader(ReadContext context, Located<TypeMirror> adapter, TypeReader results) {
        this.context = context;
        this.adapter = adapter;
        this.results = results;
    }

    /** Returns whether the adapter applies anywhere in a component's type, and reports it if not. */
    boolean requireMatch(TypeMirror type) {
        List<TypeMirror> candidates = candidates(type).toList();
        if (context.noteUnresolved(adapter.value()) || candidates.stream().anyMatch(context::noteUnresolved)) {
            return false;
        }
        if (candidates.stream().anyMatch(this::matches)) {
            return true;
        }
        String wanted = TypeNames.simple(candidates.get(candidates.size() - 1));
        report(
                "static toWire for " + TypeNames.simple(type),
                "W toWire(" + wanted + " value)` and `static " + wanted + " fromWire(W wire)");
        return false;
    }

    private static Stream<TypeMirror> candidates(TypeMirror type) {
        return CONTAINERS.contains(TypeNames.qualified(type))
                ? Stream.concat(
                        Stream.of(type),
                        ((DeclaredType) type).getTypeArguments().stream().flatMap(AdapterReader::candidates))
                : Stream.of(type);
    }

    boolean matches(TypeMirror type) {
        return method("toWire", type).isPresent();
    }

    JavaType read(TypeMirror type, TypeUse use) {
        TypeName name = TypeName.get(type);
        ExecutableElement toWire = method("toWire", type).orElseThrow();
        TypeMirror result = toWire.getReturnType();
        JavaType inner = results.readNested(result, use);
        if (!inner.isSupported()) {
            if (inner.hint() != null) {
                report(
                        "toWire with a supported return type, such as String, long or a record",
                        "String toWire(" + TypeNames.simple(name) + " value)` and `static " + TypeNames.simple(name)
                                + " fromWire(String wire)");
            }
            return JavaType.unsupported(name, null);
        }
        ExecutableElement fromWire = method("fromWire", result)
                .filter(method -> isSame(method.getReturnType(), type))
                .orElse(null);
        if (fromWire == null) {
            report(
                    "fromWire that reverses its toWire",
                    TypeNames.simple(name) + " fromWire(" + TypeNames.simple(result) + " wire)");
            return JavaType.unsupported(name, null);
        }
        List<TypeElement> named = classes(type).toList();
        named.forEach(each -> context.requireAccessible(each, adapter.anchor()));
        context.requireAccessible(toWire, adapter.anchor());
        context.requireAccessible(fromWire, adapter.anchor());
        boolean declaresExceptions =
                !toWire.getThrownTypes().isEmpty() || !fromWire.getThrownTypes().isEmpty();
        ClassName owner = ClassName.get((TypeElement) ((DeclaredType) adapter.value()).asElement());
        return inner.convertedBy(new AdapterConversion(
                owner,
                name,
                named.stream().map(ClassName::get).toList(),
                TypeName.get(result),
                declaresExceptions,
                inner.conversion()));
    }

    /** Returns the classes that generated code names when it spells a type. */
    private Stream<TypeElement> classes(TypeMirror type) {
        context.noteUnresolved(type);
        return switch (type.getKind()) {
            case ARRAY -> classes(((ArrayType) type).getComponentType());
            case WILDCARD ->
                Stream.of(((WildcardType) type).getExtendsBound(), ((WildcardType) type).getSuperBound())
                        .filter(Objects::nonNull)
                        .flatMap(this::classes);
            case DECLARED ->
                Stream.concat(
                        Stream.of((TypeElement) ((DeclaredType) type).asElement()),
                        ((DeclaredType) type).getTypeArguments().stream().flatMap(this::classes));
            default -> Stream.empty();
        };
    }

    private Optional<ExecutableElement> method(String name, TypeMirror parameter) {
        if (!(adapter.value() instanceof DeclaredType declared)) {
            return Optional.empty();
        }
        return ElementFilter.methodsIn(declared.asElement().getEnclosedElements()).stream()
                .filter(method -> method.getSimpleName().contentEquals(name)
                        && method.getModifiers().contains(Modifier.STATIC))
                .filter(method -> method.getParameters().size() == 1
                        && isSame(method.getParameters().get(0).asType(), parameter))
                .findFirst();
    }

    private static boolean isSame(TypeMirror one, TypeMirror other) {
        return TypeName.get(one).box().equals(TypeName.get(other).box());
    }

    private void report(String missing, String signature) {
        context.report(
                adapter.anchor(), TypeProblem.ADAPTER_METHOD, TypeNames.simple(adapter.value()), missing, signature);
    }
}
