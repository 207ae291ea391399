package dev.wirecord.annotation;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a nested record that lists the tagged fields which the enclosing message or struct no longer has. Move a
 * component there unchanged instead of deleting it:
 *
 * <pre>{@code
 * @KafkaMessage(type = MessageType.DATA, versions = "0", flexible = "0+")
 * record Bill(@KafkaField(tag = 1) int tip) {
 *     @KafkaRetired
 *     record Retired(@KafkaField(tag = 0) int discount) {}
 * }
 * }</pre>
 *
 * <p>The codec skips a retired tag and never writes it, and no other field can use it. The schema keeps the field,
 * because Kafka allows no gaps in tags and reads a known tag by its type.
 */
@Documented
@Retention(RetentionPolicy.CLASS)
@Target(ElementType.TYPE)
public @interface KafkaRetired {}
