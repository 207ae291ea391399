package org.example.freight;

import dev.wirecord.annotation.KafkaUnknown;

/** An enum that is encoded by name. */
public enum Mode {
    ROAD,
    RAIL,
    AIR,
    @KafkaUnknown
    UNKNOWN
}
