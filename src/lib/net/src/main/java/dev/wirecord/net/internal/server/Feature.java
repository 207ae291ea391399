package dev.wirecord.net.internal.server;

/**
 * A feature that ApiVersions reports (KIP-584).
 *
 * @param name such as {@code transaction.version}
 * @param minLevel the lowest supported level
 * @param level the highest supported level, which is also the finalized one
 */
public record Feature(String name, int minLevel, int level) {}
