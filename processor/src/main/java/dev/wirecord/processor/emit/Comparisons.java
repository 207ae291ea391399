package dev.wirecord.processor.emit;

import com.palantir.javapoet.CodeBlock;

/** Emits comparisons of a scalar value with a constant. A null value equals no constant. */
final class Comparisons {

    private Comparisons() {}

    static CodeBlock isEqual(CodeBlock value, Object constant) {
        return compare(value, constant, true);
    }

    static CodeBlock isDifferent(CodeBlock value, Object constant) {
        return compare(value, constant, false);
    }

    private static CodeBlock compare(CodeBlock value, Object constant, boolean equal) {
        String operator = equal ? "==" : "!=";
        if (constant instanceof Boolean yes) {
            return CodeBlock.of(yes == equal ? "$L" : "!$L", value);
        }
        if (constant instanceof Double number && (number.isNaN() || number.equals(-0.0))) {
            // With ==, nothing equals NaN, and 0.0 would be dropped and read back as -0.0.
            return CodeBlock.of("$T.compare($L, $L) $L 0", Double.class, value, Literals.of(number), operator);
        }
        return constant instanceof Number
                ? CodeBlock.of("$L $L $L", value, operator, Literals.plain(constant))
                : CodeBlock.of("$L$L.equals($L)", equal ? "" : "!", Literals.of(constant), value);
    }
}
