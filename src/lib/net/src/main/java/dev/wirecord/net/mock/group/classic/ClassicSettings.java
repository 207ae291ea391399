package dev.wirecord.net.mock.group.classic;

import java.time.Duration;

/**
 * The coordinator's timeouts for classic groups.
 *
 * @param initialDelay group.initial.rebalance.delay.ms: how long a new group waits for more members
 * @param shortestSession group.min.session.timeout.ms
 * @param longestSession group.max.session.timeout.ms
 */
public record ClassicSettings(Duration initialDelay, Duration shortestSession, Duration longestSession) {}
