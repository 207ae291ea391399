/**
 * Netty handlers for Kafka's protocol. {@link dev.wirecord.netty.KafkaFrameDecoder} splits a stream into frames, {@link
 * dev.wirecord.netty.KafkaFrameEncoder} writes frames without copying their records, {@link
 * dev.wirecord.netty.KafkaFilterHandler} runs a filter chain, and {@link dev.wirecord.netty.KafkaRelay} forwards its requests
 * to a broker. They work with Netty 4.1 and 4.2.
 */
@NullMarked
package dev.wirecord.netty;

import org.jspecify.annotations.NullMarked;
