package dev.wirecord.processor.conversion;

import com.palantir.javapoet.CodeBlock;

/** The conversion of an enum, which an {@code OpenEnum} can wrap. */
public interface ConstantConversion extends Conversion {

    /** Emits an expression for the constant that has a wire value, or null if there is none. */
    CodeBlock find(CodeBlock wire, CodeScope scope);
}
