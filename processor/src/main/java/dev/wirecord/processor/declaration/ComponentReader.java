package dev.wirecord.processor.declaration;

import dev.wirecord.annotation.KafkaField;
import dev.wirecord.processor.diagnostic.Located;
import dev.wirecord.processor.diagnostic.Problem;
import dev.wirecord.processor.diagnostic.TypeProblem;
import dev.wirecord.schema.Versions;
import java.util.List;
import java.util.Objects;
import javax.lang.model.element.Element;
import javax.lang.model.element.RecordComponentElement;

/** Reads a record component as the plain Kafka field that its Java type is a view of. */
final class ComponentReader {

    private final ReadContext context;
    private final TypeReader types;

    ComponentReader(ReadContext context, TypeReader types) {
        this.context = context;
        this.types = types;
    }

    FieldDeclaration read(RecordComponentElement component, ParamDocs docs) {
        String name = component.getSimpleName().toString();
        return read(component, name, docs.param(name));
    }

    /** Reads a component that diagnostics call {@code label}. */
    FieldDeclaration read(RecordComponentElement component, String label, String about) {
        String name = component.getSimpleName().toString();
        Element field = RecordElements.fieldBehind(component);
        AnnotationReader annotation = context.annotation(field, KafkaField.class);
        Located<String> kafkaName = annotation.text("name", TypeNames.fieldName(name));
        TypeUse use = new TypeUse(field, kafkaName.value(), annotation);
        JavaType read =
                types.withAdapter(annotation, component.asType(), reader -> reader.read(component.asType(), use));
        if (read.isOptionalIfNullable()
                && !annotation.text("nullable", "none").value().equals("none")) {
            read = types.optional(read.name(), read, use);
        }
        // One compiler has the annotations of the type at the component, another at the field.
        JavaType type = read.named(Nullness.annotated(read.name(), List.of(component.asType(), field.asType())));
        checkAbsent(read, use);
        return new FieldDeclaration(
                label,
                use.anchor(),
                type,
                type.struct(),
                kafkaName,
                versions(annotation),
                annotation.text("flexible", null),
                annotation.text("tagged", null),
                annotation.number("tag", -1),
                nullable(annotation, type, use),
                defaultValue(annotation, type, use),
                annotation.flag("ignorable").value(),
                annotation.flag("mapKey"),
                use.wireType(),
                use.entityType(),
                about,
                context.isImported(Objects.requireNonNull(component.getEnclosingElement()))
                        ? null
                        : type.conversion().logicalType());
    }

    /** Returns the field's versions. As in Kafka's schemas, a field with {@code tagged} alone exists in just those. */
    private static Located<String> versions(AnnotationReader annotation) {
        Located<String> versions = annotation.text("versions", "0+");
        Located<String> tagged = annotation.text("tagged", null);
        return !versions.written() && tagged.written() ? tagged : versions;
    }

    private void checkAbsent(JavaType type, TypeUse use) {
        if (type.isSupported() && use.isAbsentUnused()) {
            String advice = type.isFixedSize()
                    ? "Declare it as Optional<" + TypeNames.simple(type.name().box()) + ">, "
                            + (type.name().isPrimitive() ? "" : "add `nullable`, ") + "or remove `absent`"
                    : "Remove `absent`";
            context.report(
                    use.absent().anchor(),
                    TypeProblem.ABSENT_TYPE,
                    use.component(),
                    TypeNames.simple(type.name()),
                    advice);
        }
    }

    private Located<String> nullable(AnnotationReader annotation, JavaType type, TypeUse use) {
        Located<String> written = annotation.text("nullable", "none");
        if (!type.isOptional()) {
            return written;
        }
        String versions = versions(annotation).value();
        String onWire = type.isFixedSize() ? "none" : versions;
        if (!type.conversion().isNullWhenEmpty()) {
            return implied("nullable", written, onWire, use);
        }
        if (!covers(written.value(), versions)) {
            context.report(written.anchor(), TypeProblem.NULLABLE_PARTIAL, use.component(), versions);
        }
        return new Located<>(onWire, written.anchor(), false);
    }

    private static boolean covers(String range, String other) {
        try {
            return Versions.parse(range).contains(Versions.parse(other));
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    private Located<String> defaultValue(AnnotationReader annotation, JavaType type, TypeUse use) {
        Located<String> written = annotation.text("defaultValue", null);
        if (type.conversion().isNullWhenEmpty()) {
            String empty = type.conversion().emptyText().orElseThrow();
            if (written.written() && !List.of("null", empty).contains(written.value())) {
                context.report(written.anchor(), TypeProblem.NULLABLE_DEFAULT, use.component());
            }
            return new Located<>(empty, written.anchor(), false);
        }
        if (type.isOptional()) {
            return implied(
                    "defaultValue", written, type.conversion().emptyText().orElseThrow(), use);
        }
        String text = written.value();
        if (text == null || text.isEmpty() || (text.equals("null") && !type.isFixedSize())) {
            return written;
        }
        try {
            return new Located<>(type.conversion().wireText(text), written.anchor(), true);
        } catch (IllegalArgumentException e) {
            context.report(
                    written.anchor(),
                    Problem.DEFAULT_UNREADABLE,
                    text,
                    use.component(),
                    String.valueOf(e.getMessage()));
            return new Located<>(null, written.anchor(), true);
        }
    }

    /** Returns an attribute that an optional determines. It may be repeated, as it is in a field that was not optional before. */
    private Located<String> implied(String attribute, Located<String> written, String value, TypeUse use) {
        boolean isRepeated = value.equals(written.value())
                || ("0+".equals(written.value()) && attribute.equals("nullable") && !value.equals("none"));
        if (written.written() && !isRepeated) {
            context.report(written.anchor(), TypeProblem.OPTIONAL_ATTRIBUTE, use.component(), attribute);
        }
        return new Located<>(value, written.anchor(), false);
    }
}
