package dev.wirecord.processor.declaration;

import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.TypeName;
import dev.wirecord.annotation.KafkaCode;
import dev.wirecord.annotation.KafkaEnum;
import dev.wirecord.annotation.KafkaUnknown;
import dev.wirecord.processor.conversion.Conversion;
import dev.wirecord.processor.conversion.EnumConversion;
import dev.wirecord.processor.conversion.NamedEnumConversion;
import dev.wirecord.processor.diagnostic.Located;
import dev.wirecord.processor.diagnostic.SourceAnchor;
import dev.wirecord.processor.diagnostic.TypeProblem;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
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
        return check(use.anchor())
                .map(TypeReader::scalar)
                .orElseGet(() -> JavaType.unsupported(ClassName.get(type), null));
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
        TypeName width = written.map(each -> TypeName.get(each.value())).orElse(TypeName.BYTE);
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
        List<String> names = new ArrayList<>();
        String fallback = null;
        for (Element constant : constants) {
            AnnotationReader unknown = context.annotation(constant, KafkaUnknown.class);
            if (!unknown.isPresent()) {
                names.add(constant.getSimpleName().toString());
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
        // Sorted, because compilers list the constants in different orders.
        names.sort(null);
        return Optional.of(new NamedEnumConversion(ClassName.get(type), names, fallback));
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
