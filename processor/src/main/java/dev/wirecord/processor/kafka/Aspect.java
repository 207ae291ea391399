package dev.wirecord.processor.kafka;

/** What differs between two fields. Only the first that applies is reported, because its correction covers the others. */
enum Aspect {
    TYPE,
    PRESENCE,
    LENGTH,
    DEFAULT,
    /** Last, because in a request it is only a note, which must not hide an error. */
    NULL
}
