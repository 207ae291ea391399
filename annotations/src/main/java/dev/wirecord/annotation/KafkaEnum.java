package dev.wirecord.annotation;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Sets the width of an enum's {@linkplain KafkaCode codes}. Codes are int8 without this annotation. The width is
 * never inferred from the codes, because adding a constant would then change the bytes.
 *
 * <pre>{@code
 * @KafkaEnum(type = short.class)
 * enum Currency { @KafkaCode(840) USD, @KafkaCode(978) EUR }
 *
 * @KafkaMessage(type = MessageType.DATA, versions = "0")
 * record Price(long cents, Currency currency) {}
 * }</pre>
 */
@Documented
@Retention(RetentionPolicy.CLASS)
@Target(ElementType.TYPE)
public @interface KafkaEnum {

    /** Returns {@code byte.class} for int8, {@code short.class} for int16 or {@code int.class} for int32. */
    Class<?> type() default byte.class;
}
