package dev.wirecord.processor.companion;

import dev.wirecord.processor.compilation.CompiledTypes;
import dev.wirecord.processor.declaration.AnnotationReader;
import dev.wirecord.processor.incremental.ClassOutput;
import dev.wirecord.type.ListIndex;
import java.io.Serializable;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import javax.annotation.processing.Generated;
import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.TypeElement;

/** Distinguishes the builders and indexes that Wirecord generated from other classes with their names. */
public final class CompanionClasses {

    private CompanionClasses() {}

    /** Returns whether Wirecord generates the companion of a record although a class already has its name. */
    public static boolean isReplaced(
            TypeElement existing, String record, CompiledTypes compiled, ClassOutput output, String generator) {
        if (compiled.has(existing)) {
            // Our own output among the sources may be stale. Writing it again reports the conflict.
            return isMarkedGenerated(existing, generator);
        }
        // An unrelated class of a dependency is shadowed, like any class with the name of a compiled one.
        return hasGeneratedShape(existing) || (!output.has(existing) && !refersTo(existing, record));
    }

    /** Returns whether a source has our {@code @Generated}. */
    private static boolean isMarkedGenerated(TypeElement type, String generator) {
        return AnnotationReader.of(type, Generated.class)
                .texts("value", List.of())
                .value()
                .contains(generator);
    }

    /** Returns whether a class has the members of a generated one. Class files do not retain {@code @Generated}. */
    private static boolean hasGeneratedShape(TypeElement type) {
        return type.getModifiers().containsAll(Set.of(Modifier.PUBLIC, Modifier.FINAL))
                && (isIndex(type) || (type.getInterfaces().isEmpty() && isBuilder(type)));
    }

    // The indexes of earlier releases are not Serializable.
    private static boolean isIndex(TypeElement type) {
        return type.getSuperclass().toString().startsWith(ListIndex.class.getName() + "<")
                && type.getInterfaces().stream().map(Object::toString).allMatch(Serializable.class.getName()::equals);
    }

    /** Returns whether the superclass or a member's signature names the record. */
    private static boolean refersTo(TypeElement type, String record) {
        return Stream.concat(
                        Stream.of(type.getSuperclass()),
                        type.getEnclosedElements().stream().map(Element::asType))
                .flatMap(signature -> Arrays.stream(signature.toString().split("[\\s()<>,\\[\\]]", -1)))
                .anyMatch(record::equals);
    }

    /** Compares setters with the builder's own fields, because the record may have changed since. */
    private static boolean isBuilder(TypeElement type) {
        Set<String> expected = new HashSet<>(Set.of("<init>/0", "static from/1", "build/0"));
        Set<String> actual = new HashSet<>();
        for (Element member : type.getEnclosedElements()) {
            boolean isStatic = member.getModifiers().contains(Modifier.STATIC);
            if (member.getKind() == ElementKind.FIELD && !isStatic) {
                expected.add(baseName(member) + "/1");
            } else if (member instanceof ExecutableElement method
                    && member.getModifiers().contains(Modifier.PUBLIC)) {
                actual.add((isStatic ? "static " : "") + baseName(method) + "/"
                        + method.getParameters().size());
            }
        }
        actual.removeIf(signature -> signature.matches("static change(Part)*/1"));
        return actual.equals(expected);
    }

    /** Removes the suffix that a builder's field gets if its name would obscure a class or package. */
    private static String baseName(Element member) {
        return member.getSimpleName().toString().replaceFirst("(_[0-9]+)+$", "");
    }
}
