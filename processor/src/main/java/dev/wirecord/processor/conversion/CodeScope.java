package dev.wirecord.processor.conversion;

import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.CodeBlock;
import com.palantir.javapoet.TypeName;
import java.util.Collection;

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

    /** Adds an {@code EnumNames} constant, unless the class already has one for these names, and emits its name. */
    CodeBlock enumNames(Collection<String> names);

    /** Emits a scalar constant. */
    CodeBlock literal(Object constant);

    /** Emits the condition that a wire value equals a scalar constant. */
    CodeBlock isEqual(CodeBlock wire, Object constant);
}
