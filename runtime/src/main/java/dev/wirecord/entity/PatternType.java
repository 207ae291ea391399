package dev.wirecord.entity;

/** How an {@link Entity} that is a pattern matches. All but {@link #REGEX} are Kafka's ACL pattern types. */
public enum PatternType {
    /** A regular expression over names. */
    REGEX,
    /** The wildcard ACL {@code *}, or a filter for literal ACLs. */
    LITERAL,
    /** An ACL for all names with a prefix, or a filter for such ACLs. */
    PREFIXED,
    /** A filter for all ACLs that apply to a name, including wildcard ACLs and those of shorter prefixes. */
    MATCH,
    /** A filter for ACLs of any pattern type. Also stands for pattern types that Kafka 4.4 does not have. */
    ANY
}
