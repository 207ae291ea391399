package dev.wirecord.processor.conversion;

import com.palantir.javapoet.TypeName;

/** A type that is encoded as it is. */
public record Plain(TypeName javaType) implements Conversion {

    @Override
    public TypeName wireType() {
        return javaType;
    }
}
