package dev.wirecord.processor.source;

import dev.wirecord.processor.compiler.QualifiedNames;
import dev.wirecord.processor.source.SourceName.Context;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.lang.model.element.Element;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.ModuleElement;
import javax.lang.model.element.TypeElement;
import javax.lang.model.util.Elements;
import org.jspecify.annotations.Nullable;

/** Resolves the type names in one generated source file against its imports, its package and {@code java.lang}. */
final class TypeScope {

    private static final Pattern IMPORT = Pattern.compile("^import (\\S+\\.([^.\\s]+));$", Pattern.MULTILINE);

    private final Elements elements;
    private final @Nullable ModuleElement module;
    private final String packagePrefix;
    private final Map<String, String> imports = new HashMap<>();
    private final Map<String, Optional<TypeElement>> types = new HashMap<>();
    private final Map<String, Optional<TypeElement>> qualifiedTypes = new HashMap<>();

    /** Creates the scope of {@code source}, which is in the given package and in the module of {@code origin}. */
    TypeScope(Elements elements, Element origin, String packageName, String source) {
        this.elements = elements;
        this.module = elements.getModuleOf(origin);
        this.packagePrefix = packageName.isEmpty() ? "" : packageName + ".";
        for (Matcher line = IMPORT.matcher(source); line.find(); ) {
            imports.put(line.group(2), line.group(1));
        }
    }

    /** Returns whether the file's package declares a type with that name. */
    boolean isInPackage(String simpleName) {
        return find(packagePrefix + simpleName).isPresent();
    }

    /** Returns the type that a simple name refers to. */
    Optional<TypeElement> resolve(String simpleName) {
        return find(imports.getOrDefault(simpleName, packagePrefix + simpleName))
                .or(() -> find("java.lang." + simpleName));
    }

    /** Returns the top-level type of a name that starts with a package. */
    Optional<TypeElement> resolveQualified(SourceName name) {
        List<String> identifiers = name.identifiers();
        Optional<TypeElement> type = Optional.empty();
        for (int length = 2; length <= identifiers.size() && type.isEmpty(); length++) {
            type = qualifiedTypes
                    .computeIfAbsent(
                            String.join(".", identifiers.subList(0, length)),
                            prefix -> QualifiedNames.find(elements, module, prefix))
                    .filter(found -> !found.getNestingKind().isNested());
        }
        return type;
    }

    /** Returns whether a qualified name starts with a type, and continues with a static member of it. */
    boolean startsWithType(SourceName name) {
        return resolve(name.first()).stream()
                .flatMap(type -> elements.getAllMembers(type).stream())
                .anyMatch(member ->
                        member.getSimpleName().contentEquals(name.identifiers().get(1)) && fits(member, name));
    }

    private static boolean fits(Element member, SourceName name) {
        if (name.context() == Context.TYPE || name.identifiers().size() > 2) {
            return member instanceof TypeElement;
        }
        Context context = Context.VALUE;
        if (member instanceof ExecutableElement method) {
            context = method.getParameters().isEmpty() ? Context.CALL_WITHOUT_ARGUMENTS : Context.CALL_WITH_ARGUMENTS;
        }
        return context == name.context() && member.getModifiers().contains(Modifier.STATIC);
    }

    private Optional<TypeElement> find(String canonicalName) {
        return types.computeIfAbsent(
                canonicalName,
                name -> Optional.ofNullable(
                        module == null ? elements.getTypeElement(name) : elements.getTypeElement(module, name)));
    }
}
