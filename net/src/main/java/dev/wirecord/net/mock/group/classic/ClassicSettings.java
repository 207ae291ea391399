package dev.wirecord.net.mock.group.classic;

import java.time.Duration;

/**
 * The time limits of a coordinator for classic groups.
 *
 * @param initialDelay how long a new group waits for more members, as group.initial.rebalance.delay.ms
 * @param shortestSession the least session time-out that clients may have
 * @param longestSession the greatest session time-out that clients may have
 */
public record ClassicSettings(Duration initialDelay, Duration shortestSession, Duration longestSession) {}
