package dev.wirecord.processor.conversion;

import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.CodeBlock;

/** The conversion of an enum, which an {@code OpenEnum} can wrap. */
public interface ConstantConversion extends Conversion {

    /** Emits an expression for the constant that has a wire value, or null if there is none. */
    CodeBlock find(CodeBlock wire, CodeScope scope);

    /** Returns this conversion without its {@code @KafkaUnknown} constant. */
    default ConstantConversion withoutFallback() {
        return this;
    }

    /** Emits the statement that returns a placeholder if {@code value} is the fallback constant and that is allowed. */
    static CodeBlock placeholder(ClassName type, String fallback, CodeBlock wire) {
        return CodeBlock.builder()
                .beginControlFlow(
                        "if (value == $T.$N && $T.allowsPlaceholders())", type, fallback, CodeScope.CONVERSIONS)
                .addStatement("return $L", wire)
                .endControlFlow()
                .build();
    }
}
