package dev.wirecord.net.mock.log;

import dev.wirecord.record.Compression;
import java.util.Optional;

/**
 * The log configs of a topic.
 *
 * @param maxMessageBytes the maximum batch size
 * @param isCompacted whether records need a key
 * @param usesAppendTime whether the timestamp type is LogAppendTime
 * @param compression the compression type for stored batches; empty to keep the producer's
 * @param maxBehindMs how far a timestamp may be in the past, in milliseconds
 * @param maxAheadMs how far a timestamp may be in the future, in milliseconds
 * @param minInSync the in-sync replicas that {@code acks=all} requires
 * @param allowsUncleanElection whether a replica that lacks committed records may become the leader
 * @param retentionMs the retention time in milliseconds; -1 for unlimited
 * @param retentionBytes the retention size of a partition; -1 for unlimited
 */
public record LogSettings(
        int maxMessageBytes,
        boolean isCompacted,
        boolean usesAppendTime,
        Optional<Compression> compression,
        long maxBehindMs,
        long maxAheadMs,
        int minInSync,
        boolean allowsUncleanElection,
        long retentionMs,
        long retentionBytes) {}
