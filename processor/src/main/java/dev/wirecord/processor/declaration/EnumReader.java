package dev.wirecord.processor.declaration;

import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.TypeName;
import dev.wirecord.annotation.KafkaCode;
import dev.wirecord.annotation.KafkaEnum;
import dev.wirecord.annotation.KafkaName;
import dev.wirecord.annotation.KafkaUnknown;
import dev.wirecord.processor.conversion.Conversion;
import dev.wirecord.processor.conversion.EnumConversion;
import dev.wirecord.processor.conversion.NamedEnumConversion;
import dev.wirecord.processor.diagnostic.Located;
import dev.wirecord.processor.diagnostic.SourceAnchor;
import dev.wirecord.processor.diagnostic.TypeProblem;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import javax.lang.model.SourceVersion;
import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.TypeMirror;

/** Reads the width and the codes of an enum, or its names if it has no codes. */
final class EnumReader {

    private static final List<TypeName> WIDTHS = List.of(TypeName.BYTE, TypeName.SHORT, TypeName.INT);

    private final ReadContext context;
    private final TypeElement type;

    EnumReader(ReadContext context, TypeElement type) {
        this.context = context;
        this.type = type;
    }

    JavaType read(TypeUse use) {
        context.requireAccessible(type, use.anchor());
        Optional<Conversion> conversion = check(use.anchor());
        // An event has no Kafka counterpart whose bytes it must match.
        if (!context.isEvent() && conversion.orElse(null) instanceof NamedEnumConversion) {
            TypeHints.forKafkaEnum(type)
                    .ifPresent(hint ->
                            context.report(use.anchor(), TypeProblem.ENUM_FROM_KAFKA, type.getSimpleName(), hint));
        }
        return conversion.map(TypeReader::scalar).orElseGet(() -> JavaType.unsupported(ClassName.get(type), null));
    }

    /**
     * Reports what is wrong with the enum, and returns its conversion if nothing is.
     *
     * @param use where to report an enum without constants, which may be a library's
     */
    Optional<Conversion> check(SourceAnchor use) {
        List<? extends Element> constants = type.getEnclosedElements().stream()
                .filter(member -> member.getKind() == ElementKind.ENUM_CONSTANT)
                .toList();
        if (constants.stream()
                .noneMatch(constant ->
                        context.annotation(constant, KafkaCode.class).isPresent())) {
            return byName(constants, use);
        }
        CodeTable<? extends Element> table = new CodeTable<>(context, constants);
        Optional<Located<TypeMirror>> written =
                context.annotation(type, KafkaEnum.class).type("type");
        TypeName width = written.map(each -> TypeNames.of(each.value())).orElse(TypeName.BYTE);
        if (!WIDTHS.contains(width)) {
            context.report(written.orElseThrow().anchor(), TypeProblem.ENUM_WIDTH, TypeNames.simple(width));
            return Optional.empty();
        }
        checkRange(table, Byte.SIZE << WIDTHS.indexOf(width));
        SortedMap<Integer, String> codes = new TreeMap<>();
        table.members()
                .forEach((code, constant) ->
                        codes.put(code, constant.getSimpleName().toString()));
        String fallback = table.fallback()
                .map(constant -> constant.getSimpleName().toString())
                .orElse(null);
        return table.isValid()
                ? Optional.of(new EnumConversion(ClassName.get(type), width, codes, fallback))
                : Optional.empty();
    }

    private Optional<Conversion> byName(List<? extends Element> constants, SourceAnchor use) {
        AnnotationReader width = context.annotation(type, KafkaEnum.class);
        if (width.isPresent()) {
            context.report(width.anchor(), TypeProblem.ENUM_WITHOUT_CODES, type.getSimpleName());
            return Optional.empty();
        }
        // Sorted, because compilers list the constants in different orders.
        SortedMap<String, Element> names = new TreeMap<>();
        String fallback = null;
        for (Element constant : constants) {
            AnnotationReader unknown = context.annotation(constant, KafkaUnknown.class);
            if (!unknown.isPresent()) {
                if (!addName(constant, names)) {
                    return Optional.empty();
                }
            } else if (fallback == null) {
                fallback = constant.getSimpleName().toString();
            } else {
                context.report(unknown.anchor(), TypeProblem.FALLBACK_TWICE, fallback, "Remove this @KafkaUnknown");
                return Optional.empty();
            }
        }
        if (names.isEmpty()) {
            context.report(use, TypeProblem.ENUM_EMPTY, type.getSimpleName());
            return Optional.empty();
        }
        if (context.isByName()) {
            StoredNameNotes.checkEnum(context, type, List.copyOf(names.values()));
        }
        SortedMap<String, String> renamed = new TreeMap<>();
        names.forEach(
                (name, constant) -> renamed.put(name, constant.getSimpleName().toString()));
        renamed.entrySet().removeIf(entry -> entry.getKey().equals(entry.getValue()));
        return Optional.of(
                new NamedEnumConversion(ClassName.get(type), List.copyOf(names.keySet()), fallback, renamed));
    }

    /** Adds a constant under its stored name, or reports that name and returns false. */
    private boolean addName(Element constant, SortedMap<String, Element> names) {
        Located<String> name = storedName(constant);
        Element other = names.putIfAbsent(name.value(), constant);
        if (other != null) {
            // The error belongs to the one with the annotation.
            Element annotated = name.written() ? constant : other;
            String owner = (name.written() ? other : constant).getSimpleName() + " has that name";
            context.report(
                    storedName(annotated).anchor(),
                    TypeProblem.ENUM_NAME,
                    annotated.getSimpleName(),
                    name.value(),
                    owner);
            return false;
        }
        // Schemas and the lock list the names without quoting them.
        if (!SourceVersion.isIdentifier(name.value())
                || name.value().codePoints().anyMatch(Character::isIdentifierIgnorable)) {
            context.report(
                    name.anchor(),
                    TypeProblem.ENUM_NAME,
                    constant.getSimpleName(),
                    name.value(),
                    "that is not a Java identifier");
            return false;
        }
        return true;
    }

    private Located<String> storedName(Element constant) {
        return context.annotation(constant, KafkaName.class)
                .text("value", constant.getSimpleName().toString());
    }

    private static void checkRange(CodeTable<?> table, int bits) {
        long limit = 1L << (bits - 1);
        String needed = table.members().keySet().stream().allMatch(code -> code == code.shortValue()) ? "short" : "int";
        table.members().forEach((code, constant) -> {
            if (code < -limit || code >= limit) {
                table.reject(
                        table.code(constant).anchor(),
                        TypeProblem.CODE_RANGE,
                        code,
                        "int" + bits,
                        -limit,
                        limit - 1,
                        needed);
            }
        });
    }
}
