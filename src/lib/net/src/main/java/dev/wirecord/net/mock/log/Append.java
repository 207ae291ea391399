package dev.wirecord.net.mock.log;

/**
 * The result of appending a batch.
 *
 * @param baseOffset the offset of its first record
 * @param appendTime the log append time, or -1 with CreateTime
 * @param logStart the log start offset
 */
public record Append(long baseOffset, long appendTime, long logStart) {}
