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
 *
 * <p>The manual's page on the mock broker lists the differences from Kafka that can affect a test. These are the
 * others, each with what the mock does and why:
 *
 * <ul>
 *   <li>It rejects a commit from an unknown member or producer even if all its topics are unknown, where Kafka reports
 *       only the topics. Clients would otherwise retry until their timeout after {@code reset()}.
 *   <li>It trusts the max timestamp of a compressed batch, unless it is missing or out of range or the topic's config
 *       requires checking each record. Decompression is slow, and its library may be missing.
 *   <li>It reports the feature {@code streams.version} without implementing it, and
 *       {@code eligible.leader.replicas.version} also when it is not strict. Tools expect the features of a new
 *       cluster.
 *   <li>It reports no disk sizes, metadata log offsets or cluster-wide {@code min.insync.replicas}. It has no disk or
 *       metadata log, in which Kafka stores that config for a new cluster.
 *   <li>It responds to a ShareFetch for an unknown group, or a deleted and recreated topic, with
 *       UNKNOWN_TOPIC_OR_PARTITION. Kafka's UNKNOWN_SERVER_ERROR hides the cause.
 *   <li>It returns a batch for a ShareFetch with a {@code MaxBytes} of 0, where Kafka responds at once without records.
 *       It treats 0 like any other limit that the first batch exceeds.
 *   <li>It reports a share partition's new start offset as soon as a ShareFetch has skipped deleted records, where
 *       Kafka still reports the stored one. It does not store share state separately.
 *   <li>It resolves a regex subscription at once, so the first heartbeat response can assign partitions. Kafka resolves
 *       it in the background, and assigns them in a later response.
 *   <li>It lists all APIs in an ApiVersions response with UNSUPPORTED_VERSION, where Kafka lists only ApiVersions.
 *       Clients read only that entry (KIP-511).
 *   <li>It has its own error messages, or none, and omits the principal and timestamps from delegation token errors.
 *       Clients act on the error code.
 *   <li>It rejects dynamic broker configs that it does not know, and checks only the range of tuning configs. It has no
 *       plugins to pass them to, and no thread pools to resize.
 *   <li>It documents a config in DescribeConfigs only by its valid values. The meaning is in Kafka's documentation.
 *   <li>It lists quota entities in the order of their creation. Kafka's order is unspecified, and depends on the
 *       filter.
 *   <li>It keeps the port of a stopped broker, and closes connections to it. Another program could take the port.
 *   <li>It responds with INVALID_REQUEST to an ACL with the code ANY or MATCH, and to an ACL or filter with UNKNOWN.
 *       Kafka fails the whole request or closes the connection, which hides the cause.
 *   <li>It lists the ISR in the order of the replicas, and reports the first running broker as the controller. Kafka's
 *       order depends on timing, and its controller id is random.
 *   <li>During a coordinator outage, it describes and lists groups with their unreplicated changes, and keeps those
 *       changes if the coordinator is lost. It keeps a replicated copy of the offsets only.
 *   <li>It needs a writable share coordinator whenever a leader first serves a share partition, and never to expire a
 *       record lock. It does not store share state separately. Kafka skips the first write if it has stored that leader
 *       epoch.
 *   <li>It reports a coordinator epoch of 0 in transaction markers and DescribeProducers. Coordinators share their
 *       state, so none can be stale.
 *   <li>It omits the {@code __consumer_offsets} partition from DescribeTransactions, where Kafka lists it for a
 *       transaction that commits a group's offsets. It tracks the group itself, and not that partition.
 *   <li>It never suggests a preferred read replica. Its brokers have no racks.
 *   <li>It has no {@code auto.leader.rebalance.enable}, and elects a leader as soon as unclean elections are enabled.
 *       Kafka checks both every five minutes.
 * </ul>
 *
 * <p>Followers respond to DescribeProducers, DescribeLogDirs, and ListOffsets with the replica id -2. In strict mode,
 * acknowledgements fail after a share partition's leader has moved, until the consumer fetches from the new leader.
 */
@NullMarked
package dev.wirecord.net.mock;

import org.jspecify.annotations.NullMarked;
