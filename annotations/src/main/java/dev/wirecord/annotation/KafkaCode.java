package dev.wirecord.annotation;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Sets the number that identifies an enum constant, or a case of a sealed interface or class, on the wire. Names and
 * declaration order do not affect the bytes.
 *
 * <p>Enum codes are distinct numbers that fit an int8, or the type set with {@link KafkaEnum}. The codes of a sealed
 * interface's records are tags: they run from 0 without gaps, except in an event {@linkplain KafkaEvent#byName by name},
 * where they are optional.
 *
 * <pre>{@code
 * enum Status { @KafkaCode(0) NEW, @KafkaCode(1) PAID }
 *
 * sealed interface Payment {
 *     @KafkaCode(0) record Card(String token) implements Payment {}
 *     @KafkaCode(1) record Voucher(int cents) implements Payment {}
 * }
 *
 * @KafkaMessage(type = MessageType.DATA, versions = "0", flexible = "0+")
 * record Order(Status status, Payment payment) {}
 * }</pre>
 */
@Documented
@Retention(RetentionPolicy.CLASS)
@Target({ElementType.FIELD, ElementType.TYPE})
public @interface KafkaCode {

    /** Returns the code. It must not change after a release. */
    int value();
}
