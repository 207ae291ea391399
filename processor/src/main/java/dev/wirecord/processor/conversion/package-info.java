/**
 * Conversions between the Java type of a component and the plain type that is encoded, one class for each Java type.
 * They know nothing about versions, tags or bytes.
 */
package dev.wirecord.processor.conversion;
