package dev.wirecord.processor.declaration;

import dev.wirecord.annotation.KafkaCode;
import dev.wirecord.annotation.KafkaEnum;
import dev.wirecord.annotation.KafkaRetired;
import dev.wirecord.annotation.KafkaUnknown;
import dev.wirecord.annotation.KafkaValue;
import dev.wirecord.processor.diagnostic.Diagnostics;
import dev.wirecord.processor.diagnostic.SourceAnchor;
import dev.wirecord.processor.diagnostic.TypeProblem;
import java.lang.annotation.Annotation;
import java.util.List;
import java.util.Objects;
import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.DeclaredType;
import javax.lang.model.util.Elements;

/** Checks the annotations of Java types where they are written, so that a library's errors do not wait for its users. */
public final class TypeAnnotations {

    /** The annotations that are checked. */
    public static final List<Class<? extends Annotation>> ALL =
            List.of(KafkaCode.class, KafkaEnum.class, KafkaRetired.class, KafkaUnknown.class, KafkaValue.class);

    private TypeAnnotations() {}

    /** Returns the problems of one annotated element; none while a type or constant that it names does not exist. */
    public static Diagnostics check(Elements elements, Element element, Class<?> annotation) {
        Diagnostics diagnostics = new Diagnostics();
        TypeElement type = (TypeElement)
                (element instanceof TypeElement ? element : Objects.requireNonNull(element.getEnclosingElement()));
        ReadContext context = new ReadContext(elements, diagnostics, type);
        boolean isCode = annotation == KafkaCode.class || annotation == KafkaUnknown.class;
        boolean isRecord = element.getKind() == ElementKind.RECORD;
        List<TypeElement> sealed = sealedInterfaces(type, context);
        if (isCode
                ? element.getKind() == ElementKind.ENUM_CONSTANT
                : annotation == KafkaEnum.class && element.getKind() == ElementKind.ENUM) {
            new EnumReader(context, type).check(SourceAnchor.at(type));
        } else if (isCode && isRecord && !sealed.isEmpty()) {
            // With several interfaces, only a field says which one the codes are for.
            if (sealed.size() == 1) {
                new SealedReader(context, sealed.get(0)).check(SourceAnchor.at(sealed.get(0)));
            }
        } else if (annotation == KafkaValue.class && isRecord) {
            new WrapperReader(context, type).check();
        } else if (!(annotation == KafkaRetired.class
                && isRecord
                && type.getEnclosingElement().getKind() == ElementKind.RECORD)) {
            context.report(
                    context.annotation(element, annotation).anchor(),
                    TypeProblem.MISPLACED_ANNOTATION,
                    annotation.getSimpleName(),
                    target(annotation));
        }
        return context.isUnresolved() ? new Diagnostics() : diagnostics;
    }

    private static List<TypeElement> sealedInterfaces(TypeElement type, ReadContext context) {
        return type.getInterfaces().stream()
                .filter(each -> !context.noteUnresolved(each))
                .map(each -> (TypeElement) ((DeclaredType) each).asElement())
                .filter(SealedReader::isSealedInterface)
                .toList();
    }

    private static String target(Class<?> annotation) {
        if (annotation == KafkaEnum.class) {
            return "an enum";
        }
        if (annotation == KafkaRetired.class) {
            return "a record nested in the message or struct that had the fields";
        }
        return annotation == KafkaValue.class
                ? "a record with one component"
                : "an enum constant, or a record that implements a sealed interface";
    }
}
