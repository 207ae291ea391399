package org.example.fixedsize;

import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.MessageType;
import java.time.Instant;
import java.util.UUID;

/**
 * A key whose size is known at compile time.
 *
 * @param user the user
 * @param start when the session started
 * @param mobile whether the device is mobile
 */
@KafkaMessage(type = MessageType.DATA, versions = "0-1", flexible = "1+", adapters = dev.wirecord.type.MillisInstant.class)
public record SessionKey(UUID user, Instant start, boolean mobile) {}
