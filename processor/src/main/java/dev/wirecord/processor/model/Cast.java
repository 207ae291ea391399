package dev.wirecord.processor.model;

import com.palantir.javapoet.TypeName;

/**
 * A cast without which Java could resolve a use of a class to another member than the chosen one.
 *
 * @param field the field that is read or set
 * @param operand the expression that is cast
 * @param type the type that it is cast to
 */
public record Cast(String field, Operand operand, TypeName type) {

    /** The expressions that can need a cast. */
    public enum Operand {
        /** The instance, where the field is read. */
        READ_INSTANCE,
        /** The instance, where the field is set. */
        WRITTEN_INSTANCE,
        /** The argument of the constructor or factory method. */
        CREATOR_ARGUMENT,
        /** The argument of the setter. */
        SETTER_ARGUMENT
    }
}
