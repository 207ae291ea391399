package dev.wirecord.processor.declaration;

import com.palantir.javapoet.AnnotationSpec;
import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.TypeName;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.lang.model.AnnotatedConstruct;
import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.ArrayType;
import javax.lang.model.type.TypeMirror;

/** What JSpecify's annotations say, which users may have on their class path and we have not. */
public final class Nullness {

    /** The annotation of a scope in which types have no null unless they say so. */
    public static final String NULL_MARKED = "org.jspecify.annotations.NullMarked";

    /** The annotation of a scope within such a one in which types say nothing. */
    public static final String NULL_UNMARKED = "org.jspecify.annotations.NullUnmarked";

    private static final ClassName NULLABLE = ClassName.get("org.jspecify.annotations", "Nullable");

    private Nullness() {}

    /** Whether the element is in a scope with {@code @NullMarked}: a class, its package or its module. */
    public static boolean isMarked(Element element) {
        for (Element each = element; each != null; each = each.getEnclosingElement()) {
            if (has(each, NULL_MARKED) || has(each, NULL_UNMARKED)) {
                return has(each, NULL_MARKED);
            }
        }
        return false;
    }

    /**
     * Returns the names of a record's members that have any library's {@code @Nullable}. Use it for diagnostics only: the
     * annotation may be invisible in class files.
     */
    public static Set<String> nullableMembers(TypeElement record) {
        return members(record, Set.of("Nullable"));
    }

    /** Returns whether a component of a message could have {@code nullable}, but does not state it. */
    public static boolean leavesNullUnstated(FieldDeclaration field) {
        return !field.type().isPrimitive()
                && !field.type().isOptional()
                && !field.nullable().written();
    }

    /** Returns the end of a sentence that advises on allowing null in a field that may be released. */
    public static String adviseNullable(FieldDeclaration field) {
        // A tagged field has the same nullability in all its tagged versions.
        String later = field.tag().written() || field.type().isOptionalIfNullable()
                ? ""
                : ", or start `nullable` in a new version";
        return later + ". Write `nullable = \"" + field.versions().value() + "\"` only if the field is unreleased";
    }

    /** Returns the names of the members that have any library's non-null annotation, like {@link #nullableMembers}. */
    static Set<String> nonNullMembers(TypeElement record) {
        return members(record, Set.of("NonNull", "Nonnull", "NotNull"));
    }

    private static Set<String> members(TypeElement record, Set<String> annotations) {
        // Depending on its targets, the annotation lands on the component, field, accessor or constructor parameter.
        return Stream.concat(RecordElements.components(record).stream(), record.getEnclosedElements().stream())
                .flatMap(member -> declarations(record, member))
                .filter(element -> hasAny(element, annotations) || typeHasAny(element.asType(), annotations))
                .map(element -> element.getSimpleName().toString())
                .collect(Collectors.toSet());
    }

    private static Stream<? extends Element> declarations(TypeElement record, Element member) {
        if (!(member instanceof ExecutableElement executable)
                || executable.getParameters().isEmpty()) {
            return Stream.of(member);
        }
        boolean isCanonical = member.getKind() == ElementKind.CONSTRUCTOR
                && record.getKind() == ElementKind.RECORD
                && types(executable.getParameters()).equals(types(RecordElements.components(record)));
        return isCanonical ? executable.getParameters().stream() : Stream.empty();
    }

    private static List<TypeName> types(List<? extends Element> elements) {
        return elements.stream().map(element -> TypeNames.of(element.asType())).toList();
    }

    private static boolean typeHasAny(TypeMirror type, Set<String> annotations) {
        // `@Nullable byte[]` annotates the primitive, but can only mean the array.
        return hasAny(type, annotations)
                || (type instanceof ArrayType array && hasAny(array.getComponentType(), annotations));
    }

    private static boolean hasAny(AnnotatedConstruct construct, Set<String> annotations) {
        return construct.getAnnotationMirrors().stream()
                .anyMatch(mirror -> annotations.contains(
                        mirror.getAnnotationType().asElement().getSimpleName().toString()));
    }

    /** The name with {@code @Nullable} if one of the places where it was read has that. */
    static TypeName annotated(TypeName name, List<? extends AnnotatedConstruct> places) {
        boolean isNullable = places.stream().anyMatch(place -> has(place, NULLABLE.canonicalName()));
        return isNullable ? name.annotated(AnnotationSpec.builder(NULLABLE).build()) : name;
    }

    private static boolean has(AnnotatedConstruct construct, String annotation) {
        return construct.getAnnotationMirrors().stream()
                .anyMatch(mirror -> ((TypeElement) mirror.getAnnotationType().asElement())
                        .getQualifiedName()
                        .contentEquals(annotation));
    }
}
