package dev.wirecord.json.internal;

/** What to do about fields of the version that the JSON leaves out. Tagged fields may always be missing. */
public enum MissingFields {
    /** They are an error, as for kafka-clients' converters. */
    REFUSED,
    /** They hold their defaults. */
    DEFAULT
}
