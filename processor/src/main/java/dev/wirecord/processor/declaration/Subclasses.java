package dev.wirecord.processor.declaration;

import dev.wirecord.processor.conversion.AdapterNames;
import dev.wirecord.processor.diagnostic.ClassProblem;
import dev.wirecord.processor.diagnostic.Diagnostics;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.BinaryOperator;
import javax.lang.model.element.Element;
import javax.lang.model.element.TypeElement;
import javax.lang.model.util.ElementFilter;

/** Reports the fields whose class has a subclass in the compilation, because encoding rejects its instances. */
public final class Subclasses {

    // Names, because the elements of one round are invalid in the next.
    private final Map<String, String> firstByClass = new HashMap<>();

    /** Adds the classes of a round, with their nested classes. */
    public void add(Iterable<? extends Element> elements) {
        for (TypeElement type : ElementFilter.typesIn(elements)) {
            if (ClassHierarchy.isConcrete(type)) {
                for (TypeElement superclass : ClassHierarchy.of(type).superclasses()) {
                    firstByClass.merge(
                            superclass.getQualifiedName().toString(),
                            type.getSimpleName().toString(),
                            BinaryOperator.minBy(Comparator.naturalOrder()));
                }
            }
            add(type.getEnclosedElements());
        }
    }

    /** Checks the fields of a message at every depth. */
    public void check(MessageDeclaration message, Diagnostics diagnostics) {
        check(message.body(), new HashSet<>(), diagnostics);
    }

    private void check(StructDeclaration owner, Set<StructDeclaration> visited, Diagnostics diagnostics) {
        for (FieldDeclaration field : owner.components()) {
            StructDeclaration struct = field.struct();
            if (struct == null) {
                continue;
            }
            String subclass = firstByClass.get(struct.className().canonicalName());
            // An adapter creates the instance that is encoded.
            if (subclass != null
                    && AdapterNames.of(field.type().conversion()).own().isEmpty()) {
                diagnostics.report(
                        field.anchor(),
                        ClassProblem.CLASS_HAS_SUBCLASS,
                        struct.className().simpleName(),
                        subclass);
            }
            if (visited.add(struct)) {
                check(struct, visited, diagnostics);
            }
        }
    }
}
