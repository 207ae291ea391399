/**
 * The in-memory broker. {@link dev.wirecord.net.mock.ApiHandler}s handle requests, and share a
 * {@link dev.wirecord.net.mock.Cluster} and a {@link dev.wirecord.net.mock.Clock}. Nothing here depends on sockets or
 * rules.
 *
 * <p>The state in this package and its subpackages is not thread-safe. Callers hold the
 * {@link dev.wirecord.net.mock.ClusterLock}.
 *
 * <p>No records are copied between replicas. Electing a replica outside the ISR makes its snapshot the partition's
 * log, which also rolls back producer state and leader epochs.
 *
 * <p>Every change goes through {@code Partition.change}. It holds back the high watermark below {@code
 * min.insync.replicas}, writes waiting transaction markers, and wakes pending fetches.
 *
 * <p>Internal topics stay empty, and only their replication state decides whether a coordinator can write. As in
 * Kafka, the transaction coordinator rejects a request before it changes anything. {@code UnreplicatedWrites} and
 * {@code ShareStateRetries} describe the other coordinators. A group's timeouts count from the election of its
 * coordinator.
 *
 * <p>A share partition is loaded by the first ShareFetch, and unloaded when its leader changes. Record locks belong to
 * a share session, which ends on request or with its connection.
 */
@NullMarked
package dev.wirecord.net.mock;

import org.jspecify.annotations.NullMarked;
