package dev.wirecord.json.internal;

/** How values are written to JSON. */
public enum JsonStyle {
    /** As Kafka's converters do. */
    WIRE,
    /** The same, with names for enum codes. */
    ENUM_NAMES,
    /** With the usual JSON form of each Java type, and with unknown tagged fields. */
    READABLE
}
