package dev.wirecord.net.mock.group.consumer;

import java.time.Duration;

/**
 * The coordinator's settings for consumer groups.
 *
 * @param heartbeat group.consumer.heartbeat.interval.ms
 * @param session group.consumer.session.timeout.ms
 */
public record ConsumerSettings(Duration heartbeat, Duration session) {}
