package dev.wirecord.annotation;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Encodes a record with one component as that component, not as a struct: {@code @KafkaValue record OrderId(UUID
 * value)} is a uuid. The component must not be null.
 *
 * <p>Adding this annotation to a released struct changes its bytes in flexible versions.
 */
@Documented
@Retention(RetentionPolicy.CLASS)
@Target(ElementType.TYPE)
public @interface KafkaValue {}
