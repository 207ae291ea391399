package dev.wirecord.json.internal;

/** The forms of ISO 8601 text. Logical types that differ only in precision or layout share one. */
public enum TimeSyntax {
    TIMESTAMP("an ISO 8601 timestamp such as \"2024-01-31T09:30:00Z\""),
    ZONED_TIMESTAMP("a date and time such as \"2024-01-31T09:30:00+01:00[Europe/Paris]\""),
    LOCAL_TIMESTAMP("an ISO 8601 date and time such as \"2024-01-31T09:30:00\""),
    DATE("an ISO 8601 date such as \"2024-01-31\""),
    TIME_OF_DAY("an ISO 8601 time such as \"09:30:00\""),
    DURATION("an ISO 8601 duration such as \"PT1.5S\"");

    private final String description;

    TimeSyntax(String description) {
        this.description = description;
    }

    /** Describes the expected text, for errors. */
    String description() {
        return description;
    }
}
