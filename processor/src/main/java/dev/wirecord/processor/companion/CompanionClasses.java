package dev.wirecord.processor.companion;

import dev.wirecord.annotation.WirecordGenerated;
import dev.wirecord.processor.compilation.Compilation;
import dev.wirecord.processor.declaration.AnnotationReader;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import javax.annotation.processing.Generated;
import javax.lang.model.element.Element;
import javax.lang.model.element.TypeElement;

/** Distinguishes the builders and indexes that Wirecord generated from other classes with their names. */
public final class CompanionClasses {

    private CompanionClasses() {}

    /** Returns whether Wirecord generates the companion of a record although a class already has its name. */
    public static boolean isReplaced(TypeElement existing, String record, Compilation compilation) {
        if (compilation.compiled().has(existing)) {
            // Our own output among the sources may be stale. Writing it again reports the conflict.
            return isMarkedGenerated(existing, compilation.generator());
        }
        // An unrelated class of a dependency is shadowed, like any class with the name of a compiled one.
        return existing.getAnnotation(WirecordGenerated.class) != null
                || (!compilation.output().has(existing) && !refersTo(existing, record));
    }

    /** Returns whether a source has our {@code @Generated}. */
    private static boolean isMarkedGenerated(TypeElement type, String generator) {
        return AnnotationReader.of(type, Generated.class)
                .texts("value", List.of())
                .value()
                .contains(generator);
    }

    /** Returns whether the superclass or a member's signature names the record. */
    private static boolean refersTo(TypeElement type, String record) {
        return Stream.concat(
                        Stream.of(type.getSuperclass()),
                        type.getEnclosedElements().stream().map(Element::asType))
                .flatMap(signature -> Arrays.stream(signature.toString().split("[\\s()<>,\\[\\]]", -1)))
                .anyMatch(record::equals);
    }
}
