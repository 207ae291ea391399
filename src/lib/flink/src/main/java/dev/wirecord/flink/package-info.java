/**
 * Reads and writes annotated records in Apache Flink. {@link dev.wirecord.flink.WirecordDeserializationSchema} and {@link
 * dev.wirecord.flink.WirecordSerializationSchema} are the formats for sources and sinks, and {@link
 * dev.wirecord.flink.WirecordTypeInfo} makes Flink use the codec between operators and in state.
 */
package dev.wirecord.flink;
