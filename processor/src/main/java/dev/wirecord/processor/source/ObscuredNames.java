package dev.wirecord.processor.source;

import com.palantir.javapoet.FieldSpec;
import com.palantir.javapoet.TypeSpec;
import dev.wirecord.processor.source.SourceName.Context;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.TypeElement;

/**
 * Repairs generated source in which a variable obscures a type or package (JLS 6.4.2), as the parameter {@code value}
 * does in {@code value.Status.NEW}. JavaPoet decides only while printing which names it qualifies, so this works on the
 * printed source, and emitters can name their variables without regard to types and packages.
 */
final class ObscuredNames {

    /** A reference that cannot be repaired, because the declaration that obscures it cannot be renamed. */
    record Conflict(String reference, String obscuredBy) {}

    private final TypeScope scope;
    private final StaticAccesses accesses;
    private final Set<String> publicFields;
    private String source;
    private List<SourceName> names;
    private Set<SourceName> obscured;

    /** Repairs {@code source}, which is the file for {@code type}. Public fields keep their names. */
    ObscuredNames(TypeSpec type, String source, TypeScope scope) {
        this.scope = scope;
        this.accesses = new StaticAccesses(type, scope);
        this.publicFields = type.fieldSpecs().stream()
                .filter(field -> field.modifiers().contains(Modifier.PUBLIC))
                .map(FieldSpec::name)
                .collect(Collectors.toSet());
        this.source = source;
        this.names = SourceName.findAll(source);
        this.obscured = accesses.obscured(names);
        qualifyTypesNamedLikePublicFields();
        renameObscuringVariables();
    }

    String source() {
        return source;
    }

    /** Returns the first reference that is still obscured. */
    Optional<Conflict> conflict() {
        return names.stream().flatMap(name -> conflict(name).stream()).findFirst();
    }

    private Optional<Conflict> conflict(SourceName name) {
        if (obscured.contains(name)) {
            return Optional.of(
                    new Conflict(String.join(".", name.identifiers()), "the generated field " + name.first()));
        }
        if (!name.isQualified()) {
            return Optional.empty();
        }
        return scope.resolve(name.first())
                .flatMap(obscuring -> scope.resolveQualified(name)
                        .filter(type -> !scope.startsWithType(name))
                        .map(type -> new Conflict(
                                type.getQualifiedName().toString(), "the type " + obscuring.getQualifiedName())));
    }

    private void qualifyTypesNamedLikePublicFields() {
        replaceFirstIdentifiers(
                name -> publicFields.contains(name.first()) && obscured.contains(name) && scope.startsWithType(name)
                        ? scope.resolve(name.first()).map(TypeElement::getQualifiedName)
                        : Optional.empty());
    }

    private void renameObscuringVariables() {
        Map<String, String> newNames = obscured.stream()
                .map(SourceName::first)
                .filter(variable -> !publicFields.contains(variable))
                .distinct()
                .collect(Collectors.toMap(Function.identity(), this::unused));
        replaceFirstIdentifiers(
                name -> newNames.containsKey(name.first()) && name.context() != Context.TYPE && !obscured.contains(name)
                        ? Optional.of(newNames.get(name.first()))
                        : Optional.empty());
    }

    /** Appends a number in the form that {@code CompanionClasses} ignores when it recognizes a builder. */
    private String unused(String variable) {
        int number = 1;
        while (source.contains(variable + "_" + number)) {
            number++;
        }
        return variable + "_" + number;
    }

    private void replaceFirstIdentifiers(Function<SourceName, Optional<? extends CharSequence>> replacements) {
        StringBuilder replaced = new StringBuilder();
        int copied = 0;
        for (SourceName name : names) {
            Optional<? extends CharSequence> replacement = replacements.apply(name);
            if (replacement.isPresent()) {
                replaced.append(source, copied, name.start()).append(replacement.get());
                copied = name.start() + name.first().length();
            }
        }
        if (copied > 0) {
            source = replaced.append(source, copied, source.length()).toString();
            names = SourceName.findAll(source);
            obscured = accesses.obscured(names);
        }
    }
}
