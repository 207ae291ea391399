/**
 * Logical types: what the values of a field mean beyond their Kafka type. The processor stores a field's type in its
 * {@code about} text, and the tools read it from there. This package is not API.
 */
package dev.wirecord.logical;
