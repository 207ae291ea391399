package dev.wirecord.walk;

/**
 * The kinds of message parts that a {@link SchemaWalk} visits. Each is documented at the {@code NodeKind} constant of
 * the same name.
 */
public enum PartKind {
    STRUCT(PathStep.FIELD),
    ARRAY(PathStep.FIELD),
    ELEMENT(PathStep.INDEX),
    FIELD(PathStep.FIELD),
    RECORDS(PathStep.FIELD),
    TAG_SECTION(PathStep.TAG_SECTION),
    TAGGED_FIELD(PathStep.TAGGED_FIELD),
    UNKNOWN_TAGGED_FIELD(PathStep.UNKNOWN_TAG),
    TAG(PathStep.NONE),
    SIZE(PathStep.NONE),
    DATA(PathStep.NONE),
    PART(PathStep.WORD);

    private final PathStep step;

    PartKind(PathStep step) {
        this.step = step;
    }

    /** What the part adds to a path. */
    public PathStep step() {
        return step;
    }

    /** Whether the part is a field of the schema at its place, and not what surrounds or divides them. */
    public boolean isFieldItself() {
        return step == PathStep.FIELD;
    }
}
