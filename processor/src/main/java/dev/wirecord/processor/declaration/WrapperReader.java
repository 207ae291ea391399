package dev.wirecord.processor.declaration;

import com.palantir.javapoet.ClassName;
import dev.wirecord.annotation.KafkaCode;
import dev.wirecord.annotation.KafkaEvent;
import dev.wirecord.annotation.KafkaField;
import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.KafkaStruct;
import dev.wirecord.annotation.KafkaValue;
import dev.wirecord.processor.conversion.WrapperConversion;
import dev.wirecord.processor.diagnostic.Problem;
import dev.wirecord.processor.diagnostic.SourceAnchor;
import dev.wirecord.processor.diagnostic.TypeProblem;
import java.util.List;
import java.util.stream.Collectors;
import javax.lang.model.element.RecordComponentElement;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.TypeMirror;

/** Reads a {@code @KafkaValue} record. */
final class WrapperReader {

    private final ReadContext context;
    private final TypeElement record;

    WrapperReader(ReadContext context, TypeElement record) {
        this.context = context;
        this.record = record;
    }

    JavaType read(TypeUse use, TypeReader types) {
        ClassName name = ClassName.get(record);
        JavaType reported = JavaType.unsupported(name, null);
        if (!check()) {
            return reported;
        }
        context.requireAccessible(record, use.anchor());
        RecordComponentElement component = record.getRecordComponents().get(0);
        TypeMirror type = component.asType();
        JavaType inner = context.inside(
                        record,
                        use.anchor(),
                        () -> context.through(
                                RecordElements.fieldBehind(component),
                                () -> types.withAdapter(annotation(), type, reader -> reader.readNested(type, use))))
                .orElse(reported);
        if (inner.hint() != null) {
            context.report(
                    SourceAnchor.at(RecordElements.fieldBehind(component)),
                    Problem.UNSUPPORTED_TYPE,
                    TypeNames.simple(type),
                    inner.hint());
        }
        return inner.isSupported()
                ? inner.convertedBy(new WrapperConversion(
                        name,
                        component.getSimpleName().toString(),
                        TypeNames.of(type),
                        RecordElements.isOverloaded(record),
                        inner.conversion()))
                : reported;
    }

    /** Reports what is wrong with the record's shape, and returns whether nothing is. */
    boolean check() {
        SourceAnchor anchor = context.annotation(record, KafkaValue.class).anchor();
        int count = record.getRecordComponents().size();
        if (count != 1) {
            return reject(
                    anchor, "must have one component, but has " + count, "Remove @KafkaValue to encode it as a struct");
        }
        if (!record.getTypeParameters().isEmpty()) {
            return reject(anchor, "is generic", "Remove its type parameters");
        }
        for (Class<?> other : List.of(KafkaMessage.class, KafkaEvent.class, KafkaStruct.class, KafkaCode.class)) {
            if (context.annotation(record, other).isPresent()) {
                return reject(
                        anchor,
                        "also has @" + other.getSimpleName() + ", which makes it a struct",
                        "Remove @KafkaValue");
            }
        }
        String misplaced = annotation().attributes().stream()
                .filter(attribute -> !attribute.equals("adapter"))
                .sorted()
                .collect(Collectors.joining("`, `"));
        return misplaced.isEmpty()
                || reject(
                        annotation().anchor(),
                        "has no field of its own",
                        "Move `" + misplaced + "` to the fields of type " + record.getSimpleName());
    }

    private AnnotationReader annotation() {
        return context.annotation(
                RecordElements.fieldBehind(record.getRecordComponents().get(0)), KafkaField.class);
    }

    private boolean reject(SourceAnchor anchor, String reason, String advice) {
        context.report(anchor, TypeProblem.VALUE_SHAPE, record.getSimpleName(), reason, advice);
        return false;
    }
}
