package dev.wirecord.processor.check;

/** The ranges that an attribute accepts. */
enum RangeForm {
    ANY,
    /** Any range, as the versions of an untagged field, which the user can split into several fields. */
    FIELD_VERSIONS,
    CLOSED,
    OPEN,
    OPEN_OR_NONE
}
