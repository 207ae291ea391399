package dev.wirecord.annotation;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Sets the number that identifies an enum constant, or a record of a sealed interface, on the wire. Names and
 * declaration order do not affect the bytes.
 *
 * <p>Enum codes are distinct numbers that fit an int8, or the type set with {@link KafkaEnum}. The codes of a sealed
 * interface's records are tags: they run from 0 without gaps.
 */
@Documented
@Retention(RetentionPolicy.CLASS)
@Target({ElementType.FIELD, ElementType.TYPE})
public @interface KafkaCode {

    /** Returns the code. It must not change after a release. */
    int value();
}
