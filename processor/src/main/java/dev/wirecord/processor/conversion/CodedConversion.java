package dev.wirecord.processor.conversion;

import com.palantir.javapoet.CodeBlock;

/** The conversion of an enum that is encoded by code. */
non-sealed interface CodedConversion extends ConstantConversion {

    /** Emits an expression for the constant that has a code, or null if there is none. */
    CodeBlock find(CodeBlock wire, CodeScope scope);

    /** Returns this conversion without its {@code @KafkaUnknown} constant. */
    default CodedConversion withoutFallback() {
        return this;
    }
}
