package dev.wirecord.processor.declaration;

import dev.wirecord.annotation.KafkaField;
import dev.wirecord.annotation.WireType;
import dev.wirecord.processor.diagnostic.Located;
import dev.wirecord.processor.diagnostic.Problem;
import dev.wirecord.processor.diagnostic.TypeProblem;
import dev.wirecord.processor.model.Carrier;
import dev.wirecord.schema.Versions;
import java.util.List;
import java.util.Objects;
import javax.lang.model.element.Element;
import javax.lang.model.element.RecordComponentElement;

/** Reads a record component as the plain Kafka field that its Java type is a view of. */
final class ComponentReader {

    private final ReadContext context;
    private final TypeReader types;
    private final Versions versions;
    private final Versions flexible;

    /** Creates a reader for the components of a message with these versions and flexible versions. */
    ComponentReader(ReadContext context, TypeReader types, Versions versions, Versions flexible) {
        this.context = context;
        this.types = types;
        this.versions = versions;
        this.flexible = flexible;
    }

    FieldDeclaration read(RecordComponentElement component, ParamDocs docs) {
        String name = component.getSimpleName().toString();
        return read(component, name, docs.param(name));
    }

    /** Reads a component, or the field of a class, that diagnostics call {@code label}. */
    FieldDeclaration read(Element component, String label, String about) {
        String name = component.getSimpleName().toString();
        Element field = RecordElements.fieldBehind(component);
        AnnotationReader annotation = context.annotation(field, KafkaField.class);
        Located<String> kafkaName = annotation.text("name", TypeNames.fieldName(name));
        TypeUse use = new TypeUse(field, kafkaName.value(), annotation);
        JavaType read =
                types.withAdapter(annotation, component.asType(), reader -> reader.read(component.asType(), use));
        FieldRanges ranges = new FieldRanges(annotation, versions, flexible);
        boolean impliesNull = context.isEvent() && read.isPlainReference();
        Located<String> nullable = annotation.text("nullable", impliesNull ? "0+" : "none");
        Located<String> defaultValue =
                annotation.text("defaultValue", impliesNull && ranges.impliesNullDefault(nullable) ? "null" : null);
        if (read.isOptionalIfNullable() && !nullable.value().equals("none")) {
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
                ranges.versions(),
                ranges.flexible(),
                ranges.tagged(),
                annotation.number("tag", -1),
                type.isOptional()
                        ? nullableOfOptional(nullable, ranges, type, use)
                        : ranges.nullable(nullable, "null".equals(defaultValue.value()) && !isRecords(type, use)),
                defaultValue(defaultValue, type, use),
                annotation.flag("ignorable").value(),
                annotation.flag("mapKey"),
                use.wireType(),
                use.entityType(),
                annotation.text("after", null),
                about,
                context.isImported(Objects.requireNonNull(component.getEnclosingElement()))
                        ? null
                        : type.conversion().logicalType());
    }

    /** Returns whether the field holds record batches, which are null by default whatever their nullable versions. */
    private static boolean isRecords(JavaType type, TypeUse use) {
        return type.carrier() == Carrier.RECORDS || use.wireType().value() == WireType.RECORDS;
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
                    TypeNames.simple(type.name())
                            + (type.conversion().logicalType().kind().isTimeStruct() ? ", a struct" : ""),
                    advice);
        }
    }

    private Located<String> nullableOfOptional(
            Located<String> written, FieldRanges ranges, JavaType type, TypeUse use) {
        String all = ranges.versions().value();
        String onWire = type.isFixedSize() ? "none" : all;
        if (!type.conversion().isNullWhenEmpty()) {
            boolean isRepeated = onWire.equals(written.value()) || (!type.isFixedSize() && ranges.isCoveredBy(written));
            return implied("nullable", written, isRepeated, onWire, use);
        }
        if (written.written() && !ranges.isCoveredBy(written)) {
            context.report(written.anchor(), TypeProblem.NULLABLE_PARTIAL, use.component(), all);
        }
        return new Located<>(onWire, written.anchor(), false);
    }

    private Located<String> defaultValue(Located<String> written, JavaType type, TypeUse use) {
        if (type.conversion().isNullWhenEmpty()) {
            String empty = type.conversion().emptyText().orElseThrow();
            if (written.written() && !List.of("null", empty).contains(written.value())) {
                reportDefaultOfNullable(written, type, use);
            }
            return new Located<>(empty, written.anchor(), false);
        }
        if (type.isOptional()) {
            String empty = type.conversion().emptyText().orElseThrow();
            return implied("defaultValue", written, empty.equals(written.value()), empty, use);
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

    private void reportDefaultOfNullable(Located<String> written, JavaType type, TypeUse use) {
        if (context.isEvent()) {
            // A struct has no other default that could be written.
            String keep = type.conversion().logicalType().kind().isTimeStruct()
                    ? ""
                    : " or, unless the field was released as nullable, add `nullable = \"none\"`";
            context.report(written.anchor(), TypeProblem.EVENT_DEFAULT, use.component(), keep);
        } else {
            context.report(written.anchor(), TypeProblem.NULLABLE_DEFAULT, use.component());
        }
    }

    /** Returns an attribute that an optional determines. It may be repeated, as it is in a field that was not optional before. */
    private Located<String> implied(
            String attribute, Located<String> written, boolean isRepeated, String value, TypeUse use) {
        if (written.written() && !isRepeated) {
            context.report(written.anchor(), TypeProblem.OPTIONAL_ATTRIBUTE, use.component(), attribute);
        }
        return new Located<>(value, written.anchor(), false);
    }
}
