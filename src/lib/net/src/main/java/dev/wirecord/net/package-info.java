/**
 * A client, server, proxy and mock broker for the Kafka protocol. {@link dev.wirecord.net.KafkaConnection} sends
 * requests to a broker, {@link dev.wirecord.net.KafkaServer} responds to requests, {@link dev.wirecord.net.KafkaProxy}
 * sits between clients and a cluster, and {@link dev.wirecord.net.MockBroker} is an in-memory cluster.
 */
@NullMarked
package dev.wirecord.net;

import org.jspecify.annotations.NullMarked;
