package dev.wirecord.processor.emit;

import com.palantir.javapoet.CodeBlock;
import dev.wirecord.processor.model.FieldModel;

/** Emits the expressions through which a codec gets the value of a field from a record. */
final class Accessors {

    private Accessors() {}

    /** Returns the component's value. */
    static CodeBlock javaValue(String record, FieldModel field) {
        return CodeBlock.of("$N.$N()", record, field.component());
    }

    /** Returns the value that a write method encodes. */
    static CodeBlock wireValue(String record, FieldModel field) {
        return javaValue(record, field);
    }
}
