/**
 * Readers and writers of Kafka's encodings.
 *
 * <p>Programs use {@link dev.wirecord.io.ByteReader} and {@link dev.wirecord.io.ByteWriter} to reuse buffers,
 * {@link dev.wirecord.io.ReadLimits} to set limits, and {@link dev.wirecord.io.ReadProfile} to set the strictness.
 *
 * <p>Only generated code needs {@link dev.wirecord.io.Input}, {@link dev.wirecord.io.NumberInput}, {@link dev.wirecord.io.TagEncoding},
 * {@link dev.wirecord.io.Output}, {@link dev.wirecord.io.ArrayReader}, {@link dev.wirecord.io.ArrayWriter},
 * {@link dev.wirecord.io.BigEndian}, {@link dev.wirecord.io.Varints} and {@link dev.wirecord.io.EnumNames}. They have
 * fewer checks.
 */
package dev.wirecord.io;
