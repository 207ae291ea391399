package dev.wirecord.annotation;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks code that Wirecord's processor generated. Unlike {@code javax.annotation.processing.Generated}, it is retained in
 * class files, so JaCoCo 0.8.3 and later exclude the code from coverage reports.
 *
 * <p>The processor adds it to every generated class, and to the methods of anonymous classes. Do not use it yourself.
 */
@Retention(RetentionPolicy.CLASS)
@Target({ElementType.TYPE, ElementType.METHOD})
public @interface WirecordGenerated {}
