package dev.wirecord.logical;

/** The ranges of tag numbers, on which the processor and the readers of schema files must agree. */
public final class Tags {

    /**
     * The lowest tag that may follow a gap. A fork of Kafka uses such tags to avoid Kafka's future ones, whereas a gap
     * below them indicates a deleted field.
     */
    public static final int FIRST_SPARSE = 100;

    /** The lowest tag that is derived from a name, and the lowest unsigned varint with three bytes. */
    public static final int FIRST_DERIVED = 1 << 14;

    private Tags() {}
}
