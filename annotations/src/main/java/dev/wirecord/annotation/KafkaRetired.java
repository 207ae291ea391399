package dev.wirecord.annotation;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a nested record that lists the fields which the enclosing message or struct no longer has. Move a component
 * there instead of deleting it, and give an untagged one its position with {@link KafkaField#after()}:
 *
 * <pre>{@code
 * @KafkaMessage(type = MessageType.DATA, versions = "0", flexible = "0+")
 * record Bill(int cents, @KafkaField(tag = 1) int tip) {
 *     @KafkaRetired
 *     record Retired(@KafkaField(after = "cents") String fax, @KafkaField(tag = 0) int discount) {}
 * }
 * }</pre>
 *
 * <p>The codec skips the value of a retired field. It never writes a retired tag, and writes the default of an untagged
 * field. The schema keeps the field, so no other field can take its tag or position.
 *
 * <p>An untagged retired field needs a default that its type accepts. In a class, its name is its position, so it has
 * no {@code after}.
 */
@Documented
@Retention(RetentionPolicy.CLASS)
@Target(ElementType.TYPE)
public @interface KafkaRetired {}
