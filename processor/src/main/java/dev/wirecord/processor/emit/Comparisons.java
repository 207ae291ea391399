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
        return constant instanceof Number
                ? CodeBlock.of("$L $L $L", value, operator, Literals.plain(constant))
                : CodeBlock.of("$L$L.equals($L)", equal ? "" : "!", Literals.of(constant), value);
    }
}
