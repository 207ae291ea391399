package dev.wirecord.net.internal.guard;

/** The ways in which a gateway reads a message, each with the fields that it needs. */
enum Guard {
    ENTITIES("filters and rules for topics and groups miss"),
    RENAME("rename skips"),
    RECORDS("Filter.records misses"),
    ADDRESSES("the rewriting of broker addresses misses"),
    MASKING("the masking of recordings and exchanges misses");

    private final String misses;

    Guard(String misses) {
        this.misses = misses;
    }

    /** Returns the subject and verb of a sentence that lists the fields which this guard does not see. */
    String misses() {
        return misses;
    }
}
