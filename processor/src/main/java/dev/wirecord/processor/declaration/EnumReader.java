package dev.wirecord.processor.declaration;

import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.TypeName;
import dev.wirecord.annotation.KafkaCode;
import dev.wirecord.annotation.KafkaEnum;
import dev.wirecord.processor.conversion.Conversion;
import dev.wirecord.processor.conversion.EnumConversion;
import dev.wirecord.processor.diagnostic.Located;
import dev.wirecord.processor.diagnostic.SourceAnchor;
import dev.wirecord.processor.diagnostic.TypeProblem;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.TypeMirror;

/** Reads the width and the codes of an enum. */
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
     * @param use where to report an enum without codes, which may be a library's
     */
    Optional<Conversion> check(SourceAnchor use) {
        List<? extends Element> constants = type.getEnclosedElements().stream()
                .filter(member -> member.getKind() == ElementKind.ENUM_CONSTANT)
                .toList();
        if (constants.stream()
                .noneMatch(constant ->
                        context.annotation(constant, KafkaCode.class).isPresent())) {
            context.report(use, TypeProblem.ENUM_WITHOUT_CODES, type.getSimpleName());
            return Optional.empty();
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
