package dev.wirecord.processor.emit;

import com.palantir.javapoet.CodeBlock;
import dev.wirecord.processor.model.RecordAccess;
import dev.wirecord.processor.model.StructModel;

/** Emits the code that depends on a struct's {@link StructModel#access() access}: reading its values, and creating it. */
final class Instances {

    private Instances() {}

    /** Returns the expression that reads a component of the instance in a variable. */
    static CodeBlock read(StructModel struct, String variable, String component) {
        return CodeBlock.of("$N.$N()", variable, component);
    }

    /** Returns the expression that creates an instance, given the arguments in the order of the components. */
    static CodeBlock create(StructModel struct, CodeBlock arguments) {
        return struct.isSealedEvent() ? arguments : CodeBlock.of("new $T($L)", struct.className(), arguments);
    }

    /** Returns whether the arguments of {@link #create} need exactly the components' types. */
    static boolean needsExactTypes(StructModel struct) {
        return struct.access() instanceof RecordAccess record && record.overloaded();
    }
}
