package dev.wirecord.json.internal;

/** Which fields of a version the JSON may omit, besides the tagged ones. An omitted field has its default. */
public enum MissingFields {
    /** None, as in kafka-clients' converters. */
    REFUSED,
    /** Optionals. */
    OPTIONAL,
    /** Optionals, and fields that some version of the message lacks or has as a tag. */
    VERSIONED,
    /** All. */
    DEFAULT
}
