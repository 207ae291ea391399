package dev.wirecord.processor.copy;

import dev.wirecord.annotation.KafkaName;
import dev.wirecord.logical.LogicalType;
import dev.wirecord.logical.LogicalType.Kind;
import dev.wirecord.processor.diagnostic.CopyProblem;
import dev.wirecord.processor.diagnostic.Diagnostics;
import dev.wirecord.processor.diagnostic.SourceAnchor;
import dev.wirecord.schema.FieldSchema;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;
import javax.lang.model.type.ArrayType;
import javax.lang.model.type.DeclaredType;
import javax.lang.model.type.TypeMirror;

/** Compares the constants of a copy's enum, or the cases of its sealed type, with those of the original. */
final class ConstantCheck {

    private final String file;
    private final Predicate<Element> isSource;
    private final Diagnostics diagnostics;

    ConstantCheck(String file, Predicate<Element> isSource, Diagnostics diagnostics) {
        this.file = file;
        this.isSource = isSource;
        this.diagnostics = diagnostics;
    }

    /** Reports the original's constants or cases that the copy would reject or misread. */
    void checkRejected(FieldSchema field, FieldSchema other, Member member) {
        LogicalType type = LogicalType.of(field);
        LogicalType written = LogicalType.of(other);
        if (type.kind() == Kind.ENUM) {
            written.codes().forEach((code, name) -> {
                String read = type.codes().getOrDefault(code, name);
                if (!read.equals(name)) {
                    diagnostics.report(member.anchor(), CopyProblem.COPY_CODE, member.label(), name, file, read, code);
                }
            });
        }
        List<String> unknown = onlyIn(written, type);
        if (isClosed(field) && !unknown.isEmpty()) {
            diagnostics.report(
                    member.anchor(),
                    CopyProblem.COPY_REJECTS,
                    member.label(),
                    String.join(", ", unknown),
                    file,
                    type.kind() == Kind.ENUM
                            ? "Add each constant, or wrap the enum in an `OpenEnum`"
                            : "Add each case, or a case with @KafkaUnknown");
        }
    }

    /** Reports a copy that is complete now, but would reject what the original's lock lets the producer add. */
    void noteClosed(FieldSchema field, FieldSchema other, Member member) {
        LogicalType type = LogicalType.of(field);
        if (isClosed(field)
                && StoredTypes.acceptsUnknown(other)
                && onlyIn(LogicalType.of(other), type).isEmpty()) {
            boolean isEnum = type.kind() == Kind.ENUM;
            diagnostics.report(
                    member.anchor(),
                    CopyProblem.COPY_CLOSED,
                    member.label(),
                    isEnum ? "constants" : "cases",
                    file,
                    isEnum ? "Wrap the enum in an `OpenEnum`" : "Add a case with @KafkaUnknown");
        }
    }

    /** Reports each constant of the copy that the original lacks. A sealed case is a field, and is checked as one. */
    void noteMissing(FieldSchema field, FieldSchema other, Member member) {
        LogicalType type = LogicalType.of(field);
        LogicalType written = LogicalType.of(other);
        if (type.kind() != Kind.ENUM
                || written.kind() != Kind.ENUM
                || member.anchor().isMeant()) {
            return;
        }
        Map<String, SourceAnchor> anchors = new HashMap<>();
        addConstants(member.anchor().element().asType(), anchors);
        List<String> unused = onlyIn(written, type);
        for (String name : onlyIn(type, written)) {
            diagnostics.report(
                    anchors.getOrDefault(name, member.anchor()),
                    CopyProblem.COPY_CONSTANT_MISSING,
                    name,
                    member.label(),
                    file,
                    Suggestions.constant(name, unused)
                            .map(meant -> "If it is " + meant + ", " + keep(meant, written))
                            .orElse(
                                    unused.isEmpty()
                                            ? "Remove it"
                                            : "Remove it, or give it the original's name"
                                                    + (type.codes().isEmpty() ? "" : " and code")));
        }
    }

    private static String keep(String name, LogicalType written) {
        return written.codes().entrySet().stream()
                .filter(code -> code.getValue().equals(name))
                .map(code -> "use that name, and write `@KafkaCode(" + code.getKey() + ")` on it")
                .findFirst()
                .orElse("write `@KafkaName(\"" + name + "\")` on it");
    }

    /** Adds the constants of the enums in a type by their stored names, unless they are in class files. */
    private void addConstants(TypeMirror type, Map<String, SourceAnchor> anchors) {
        if (type instanceof DeclaredType declared) {
            declared.getTypeArguments().forEach(argument -> addConstants(argument, anchors));
            if (declared.asElement().getKind() == ElementKind.ENUM && isSource.test(declared.asElement())) {
                for (Element member : declared.asElement().getEnclosedElements()) {
                    if (member.getKind() == ElementKind.ENUM_CONSTANT) {
                        KafkaName name = member.getAnnotation(KafkaName.class);
                        anchors.putIfAbsent(
                                name == null ? member.getSimpleName().toString() : name.value(),
                                SourceAnchor.at(member));
                    }
                }
            }
        } else if (type instanceof ArrayType array) {
            addConstants(array.getComponentType(), anchors);
        }
    }

    private static boolean isClosed(FieldSchema field) {
        Kind kind = LogicalType.of(field).kind();
        return (kind == Kind.ENUM || kind == Kind.UNION) && !StoredTypes.acceptsUnknown(field);
    }

    /** Returns the names of the constants or cases whose stored name or code the other type lacks. */
    private static List<String> onlyIn(LogicalType type, LogicalType other) {
        List<String> names = new ArrayList<>(type.names());
        names.removeAll(Set.copyOf(other.names()));
        type.codes().forEach((code, name) -> {
            if (!other.codes().containsKey(code)) {
                names.add(name);
            }
        });
        return names;
    }
}
