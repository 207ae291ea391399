package dev.wirecord.processor.source;

import com.palantir.javapoet.AnnotationSpec;
import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.TypeSpec;
import dev.wirecord.processor.declaration.Nullness;
import dev.wirecord.processor.model.ClassAccess;
import dev.wirecord.processor.model.FieldModel;
import dev.wirecord.processor.model.StructModel;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;
import javax.lang.model.element.Element;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.TypeElement;
import javax.lang.model.util.Elements;

/** Keeps compilers and static checkers from reporting generated code, which users cannot change. */
public final class Suppressions {

    private final Elements elements;

    public Suppressions(Elements elements) {
        this.elements = elements;
    }

    /** Lets a generated class name the given records. */
    public TypeSpec.Builder add(TypeSpec.Builder type, Collection<StructModel> named) {
        List<TypeElement> records = named.stream()
                .flatMap(Suppressions::classes)
                .map(name -> elements.getTypeElement(name.canonicalName()))
                .toList();
        // javac ignores "all", and so do Error Prone 2.18 and some setups of the Checker Framework. They need
        // the names below.
        List<String> warnings = new ArrayList<>(List.of("all"));
        if (records.stream().anyMatch(this::isDeprecated)) {
            warnings.add("deprecation");
            warnings.add("removal");
        }
        if (!records.stream().allMatch(record -> record.getModifiers().contains(Modifier.PUBLIC))) {
            // A public class with a method whose type other modules cannot access.
            warnings.add("exports");
        }
        boolean converts =
                named.stream().flatMap(struct -> struct.fields().stream()).anyMatch(FieldModel::isConverted);
        boolean splits = named.stream().anyMatch(StructModel::isWide);
        boolean hasClass = named.stream().anyMatch(struct -> struct.access() instanceof ClassAccess);
        // The references of an event can be null without @Nullable.
        boolean hasImpliedNull = named.stream()
                .flatMap(struct -> struct.fields().stream())
                .anyMatch(field ->
                        !field.javaNullable().isNone() && !field.javaType().isAnnotated());
        if ((converts || splits || hasImpliedNull || hasClass)
                && records.stream().anyMatch(Nullness::isMarked)) {
            // Whether a wire value is null depends on the version, which nullness checkers cannot follow.
            // Nor can they follow the variables of a split method, which are fields.
            warnings.addAll(List.of("NullAway", "nullness"));
        }
        AnnotationSpec.Builder annotation = AnnotationSpec.builder(SuppressWarnings.class);
        warnings.forEach(warning -> annotation.addMember("value", "$S", warning));
        return type.addAnnotation(annotation.build());
    }

    private static Stream<ClassName> classes(StructModel struct) {
        Stream<ClassName> converted =
                struct.fields().stream().flatMap(field -> field.conversion().userClasses().stream());
        return struct.synthetic() ? converted : Stream.concat(struct.declaringClasses().stream(), converted);
    }

    private boolean isDeprecated(TypeElement record) {
        for (Element each = record; each instanceof TypeElement; each = each.getEnclosingElement()) {
            if (elements.isDeprecated(each)) {
                return true;
            }
        }
        return record.getEnclosedElements().stream().anyMatch(elements::isDeprecated);
    }
}
