package dev.wirecord.annotation;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks the fallback for codes or names that the reader does not know. Without a fallback, such a value is a {@code
 * MalformedMessageException}.
 *
 * <p>On an enum constant, the value is lost, so the constant cannot be written; {@code OpenEnum} keeps it. On a record of a sealed interface, the
 * record's only component is {@code TaggedFields}; it keeps the unknown case and can be written again. A class
 * declares one such field, with a getter, and a constructor that takes only that field.
 *
 * <pre>{@code
 * enum Status { @KafkaCode(0) NEW, @KafkaCode(1) PAID, @KafkaUnknown UNKNOWN }
 *
 * sealed interface Payment {
 *     @KafkaCode(0) record Card(String token) implements Payment {}
 *     @KafkaUnknown record Other(TaggedFields fields) implements Payment {}
 * }
 *
 * @KafkaMessage(type = MessageType.DATA, versions = "0", flexible = "0+")
 * record Order(Status status, Payment payment) {}
 * }</pre>
 *
 * <p>The fallback has no {@link KafkaCode}.
 */
@Documented
@Retention(RetentionPolicy.CLASS)
@Target({ElementType.FIELD, ElementType.TYPE})
public @interface KafkaUnknown {}
