package dev.wirecord.annotation;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Encodes a record with one component as that component, not as a struct. The component must not be null. Here the
 * field {@code id} is a uuid:
 *
 * <pre>{@code
 * @KafkaValue
 * record OrderId(UUID value) {}
 *
 * @KafkaMessage(type = MessageType.DATA, versions = "0")
 * record Order(OrderId id) {}
 * }</pre>
 *
 * <p>Adding this annotation to a released struct changes its bytes in flexible versions.
 */
@Documented
@Retention(RetentionPolicy.CLASS)
@Target(ElementType.TYPE)
public @interface KafkaValue {}
