package dev.wirecord.processor.declaration;

import dev.wirecord.annotation.KafkaField;
import dev.wirecord.annotation.KafkaRetired;
import java.util.Comparator;
import java.util.List;
import javax.lang.model.element.RecordComponentElement;
import javax.lang.model.element.TypeElement;
import javax.lang.model.util.ElementFilter;

/** Reads the fields that a record has moved to a nested {@code @KafkaRetired} record. */
final class RetiredReader {

    static final String UNTAGGED = "Retired: writers send its default, and readers skip it.";

    private final ReadContext context;
    private final ComponentReader components;

    RetiredReader(ReadContext context, ComponentReader components) {
        this.context = context;
        this.components = components;
    }

    List<FieldDeclaration> read(TypeElement record) {
        return ElementFilter.typesIn(record.getEnclosedElements()).stream()
                .filter(nested -> context.annotation(nested, KafkaRetired.class).isPresent())
                .flatMap(nested -> RecordElements.components(nested).stream()
                        .map(component -> components.read(
                                component, nested.getSimpleName() + "." + component.getSimpleName(), about(component))))
                .sorted(Comparator.comparing(field -> field.tag().value()))
                .toList();
    }

    private String about(RecordComponentElement component) {
        AnnotationReader field = context.annotation(RecordElements.fieldBehind(component), KafkaField.class);
        return field.text("after", "").written() ? UNTAGGED : "Retired.";
    }
}
