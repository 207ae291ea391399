package dev.wirecord.processor.conversion;

import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.CodeBlock;
import com.palantir.javapoet.TypeName;

/** What a conversion needs from the class that is being generated. */
public interface CodeScope {

    /** The runtime class that emitted code calls. */
    ClassName CONVERSIONS = ClassName.get("dev.wirecord.codec", "Conversions");

    /**
     * Adds a private method with one parameter named {@code value}, unless the class already has an equal one.
     *
     * @return the method's name, which is based on {@code name}
     */
    String method(String name, TypeName returns, TypeName parameter, CodeBlock body);

    /** Adds an {@code EnumCodec} constant, unless the class already has one for the enum, and emits its name. */
    CodeBlock enumCodec(NamedEnumConversion constants);

    /** Emits a scalar constant. */
    CodeBlock literal(Object constant);

    /** Emits the condition that a wire value equals a scalar constant. */
    CodeBlock isEqual(CodeBlock wire, Object constant);
}
