package dev.wirecord.processor.source;

import com.palantir.javapoet.TypeSpec;
import dev.wirecord.processor.source.SourceName.Context;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import javax.lang.model.element.TypeElement;
import org.jspecify.annotations.Nullable;

/** Tells the expressions in a generated class that select a static member from those that select one of a variable. */
final class StaticAccesses {

    private final TypeSpec type;
    private final TypeScope scope;
    private @Nullable List<SourceName> withoutImports;

    StaticAccesses(TypeSpec type, TypeScope scope) {
        this.type = type;
        this.scope = scope;
    }

    /** Returns the static accesses that start with the name of a variable, given all names in the printed class. */
    Set<SourceName> obscured(List<SourceName> names) {
        // Every variable occurs as a simple name, at least in its declaration.
        Set<String> variables = names.stream()
                .filter(name -> name.context() == Context.VALUE && !name.isQualified())
                .map(SourceName::first)
                .collect(Collectors.toSet());
        List<SourceName> selections = selections(names);
        Set<SourceName> accesses = new HashSet<>();
        for (int i = 0; i < selections.size(); i++) {
            SourceName name = selections.get(i);
            if (variables.contains(name.first())
                    && (hasPackageOrOuterType(name) || (scope.startsWithType(name) && isMeantAsStatic(name, i)))) {
                accesses.add(name);
            }
        }
        return accesses;
    }

    /** Decides a name such as {@code message.values()}, which is valid for both a variable and an enum. */
    private boolean isMeantAsStatic(SourceName name, int index) {
        TypeElement owner = scope.resolve(name.first()).orElseThrow();
        if (owner.getQualifiedName().contentEquals(name.first())) {
            // A class in the unnamed package is never qualified. Generated code calls its methods with arguments.
            return name.context() != Context.CALL_WITHOUT_ARGUMENTS;
        }
        if (withoutImports == null) {
            // Outside a file, JavaPoet prints the same code with every type qualified.
            withoutImports = selections(SourceName.findAll(type.toString()));
        }
        return hasPackageOrOuterType(withoutImports.get(index));
    }

    /** Detects three or more identifiers. Generated code never selects a member of a variable's field. */
    private static boolean hasPackageOrOuterType(SourceName name) {
        return name.identifiers().size() > 2;
    }

    private static List<SourceName> selections(List<SourceName> names) {
        return names.stream()
                .filter(name -> name.context() != Context.TYPE && name.isQualified())
                .toList();
    }
}
