/** Stores annotated records as keys and values of Kafka topics. Start with {@link dev.wirecord.serde.WirecordSerde}. */
package dev.wirecord.serde;
