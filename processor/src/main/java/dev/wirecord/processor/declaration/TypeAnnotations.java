package dev.wirecord.processor.declaration;

import dev.wirecord.annotation.KafkaCode;
import dev.wirecord.annotation.KafkaEnum;
import dev.wirecord.annotation.KafkaName;
import dev.wirecord.annotation.KafkaRetired;
import dev.wirecord.annotation.KafkaUnknown;
import dev.wirecord.annotation.KafkaValue;
import dev.wirecord.processor.diagnostic.Diagnostics;
import dev.wirecord.processor.diagnostic.SourceAnchor;
import dev.wirecord.processor.diagnostic.TypeProblem;
import java.lang.annotation.Annotation;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import javax.annotation.processing.ProcessingEnvironment;
import javax.annotation.processing.RoundEnvironment;
import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.DeclaredType;
import javax.lang.model.type.TypeKind;
import javax.lang.model.type.TypeMirror;

/** Checks the annotations of Java types where they are written, so that a library's errors do not wait for its users. */
public final class TypeAnnotations {

    /** The annotations that are checked. */
    public static final List<Class<? extends Annotation>> ALL = List.of(
            KafkaCode.class,
            KafkaEnum.class,
            KafkaName.class,
            KafkaRetired.class,
            KafkaUnknown.class,
            KafkaValue.class);

    private final ProcessingEnvironment environment;
    private final Diagnostics misplaced = new Diagnostics();
    private final Set<TypeElement> types = new LinkedHashSet<>();

    private TypeAnnotations(ProcessingEnvironment environment) {
        this.environment = environment;
    }

    /** Returns the problems of the round's annotated elements. */
    public static List<Diagnostics> check(ProcessingEnvironment environment, RoundEnvironment round) {
        TypeAnnotations found = new TypeAnnotations(environment);
        ALL.forEach(annotation ->
                round.getElementsAnnotatedWith(annotation).forEach(element -> found.add(element, annotation)));
        return Stream.concat(Stream.of(found.misplaced), found.types.stream().map(found::checkType))
                .toList();
    }

    private void add(Element element, Class<?> annotation) {
        Element owner = Objects.requireNonNull(element.getEnclosingElement());
        boolean isRecord = element.getKind() == ElementKind.RECORD;
        if (annotation == KafkaRetired.class) {
            require(
                    isRecord && (owner.getKind() == ElementKind.RECORD || owner.getKind() == ElementKind.CLASS),
                    element,
                    annotation,
                    "a record nested in the message or struct that had the fields");
        } else if (annotation == KafkaEnum.class) {
            if (require(element.getKind() == ElementKind.ENUM, element, annotation, "an enum")) {
                types.add((TypeElement) element);
            }
        } else if (annotation == KafkaName.class) {
            boolean isStoredByName = element.getKind() == ElementKind.ENUM_CONSTANT
                    && !AnnotationReader.of(element, KafkaCode.class).isPresent()
                    && !AnnotationReader.of(element, KafkaUnknown.class).isPresent();
            if (require(isStoredByName, element, annotation, "an enum constant without @KafkaCode or @KafkaUnknown")) {
                types.add((TypeElement) owner);
            }
        } else if (annotation == KafkaValue.class) {
            if (require(isRecord, element, annotation, "a record with one component")) {
                types.add((TypeElement) element);
            }
        } else if (element.getKind() == ElementKind.ENUM_CONSTANT) {
            types.add((TypeElement) owner);
        } else {
            boolean isCase = isRecord || element.getKind() == ElementKind.CLASS;
            addCase(element, annotation, isCase ? supertypes((TypeElement) element) : List.of());
        }
    }

    private static List<TypeMirror> supertypes(TypeElement type) {
        return Stream.concat(Stream.of(type.getSuperclass()), type.getInterfaces().stream())
                .filter(each -> each.getKind() != TypeKind.NONE)
                .toList();
    }

    private void addCase(Element element, Class<?> annotation, List<? extends TypeMirror> supertypes) {
        if (supertypes.stream().anyMatch(each -> each.getKind() == TypeKind.ERROR)) {
            return;
        }
        List<TypeElement> sealed = supertypes.stream()
                .filter(DeclaredType.class::isInstance)
                .map(each -> (TypeElement) ((DeclaredType) each).asElement())
                .filter(SealedReader::isSealed)
                .toList();
        require(
                !sealed.isEmpty(),
                element,
                annotation,
                "an enum constant, or a case of a sealed interface or sealed abstract class");
        // With several sealed types, only a field says which one the codes are for.
        if (sealed.size() == 1) {
            types.addAll(sealed);
        }
    }

    private boolean require(boolean isPlaced, Element element, Class<?> annotation, String target) {
        if (!isPlaced) {
            misplaced.report(
                    DeclarationReader.anchor(element, annotation),
                    TypeProblem.MISPLACED_ANNOTATION,
                    annotation.getSimpleName(),
                    target);
        }
        return isPlaced;
    }

    private Diagnostics checkType(TypeElement type) {
        Diagnostics diagnostics = new Diagnostics();
        // Bundles matter only for the notes of an event, which is read separately.
        ReadContext context = new ReadContext(environment, diagnostics, type, any -> false);
        switch (type.getKind()) {
            case ENUM -> new EnumReader(context, type).check(SourceAnchor.at(type));
            case RECORD -> new WrapperReader(context, type).check();
            default -> new SealedReader(context, type).check(SourceAnchor.at(type), /* allowsClasses= */ true);
        }
        // What needs a type, a constant or Lombok's members of a later round is checked with the message that uses it.
        return context.isUnresolved() || !context.lombokClasses().isEmpty() ? new Diagnostics() : diagnostics;
    }
}
