package dev.wirecord.annotation;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Sets the stored name of a constant in an enum without codes, so that the constant can be renamed. Schemas, the wire
 * lock and tools have only the stored name.
 *
 * <pre>{@code
 * enum Status { NEW, @KafkaName("PAYED") PAID }
 *
 * @KafkaEvent(byName = true)
 * record Order(String id, Status status) {}
 * }</pre>
 */
@Documented
@Retention(RetentionPolicy.CLASS)
@Target(ElementType.FIELD)
public @interface KafkaName {

    /** Returns the stored name, which must be a Java identifier. It must not change after a release. */
    String value();
}
