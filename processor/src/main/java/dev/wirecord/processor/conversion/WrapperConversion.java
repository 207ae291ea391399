package dev.wirecord.processor.conversion;

import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.CodeBlock;
import com.palantir.javapoet.TypeName;

/**
 * A {@code @KafkaValue} record as its only component.
 *
 * @param overloaded whether the record has other constructors than the canonical one
 */
public record WrapperConversion(
        ClassName owner, String component, TypeName componentType, boolean overloaded, Conversion inner)
        implements UserConversion {

    @Override
    public TypeName javaType() {
        return owner;
    }

    @Override
    public CodeBlock unwrap(CodeBlock value, CodeScope scope) {
        return nonNull(CodeBlock.of("$L.$N()", value, component), componentType, component);
    }

    @Override
    public CodeBlock wrap(CodeBlock value, CodeScope scope) {
        if (!overloaded) {
            return CodeBlock.of("new $T($L)", owner, value);
        }
        // A parameter of exactly the component's type selects the canonical constructor.
        CodeBlock body = CodeBlock.of("return new $T(value);\n", owner);
        return CodeBlock.of("$N($L)", scope.method("new" + owner.simpleName(), owner, componentType, body), value);
    }
}
