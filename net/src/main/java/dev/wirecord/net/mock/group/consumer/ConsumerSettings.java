package dev.wirecord.net.mock.group.consumer;

import java.time.Duration;

/**
 * What a coordinator tells the members of consumer groups.
 *
 * @param heartbeat how often they report, as group.consumer.heartbeat.interval.ms
 * @param session after which silence they are removed, as group.consumer.session.timeout.ms
 */
public record ConsumerSettings(Duration heartbeat, Duration session) {}
