package dev.wirecord.explorer.timeline;

import dev.wirecord.explorer.findings.Phrases;

/** Collects the lines of an exchange's decoded records up to a size limit, and counts the rest. */
final class RecordsText {

    private final StringBuilder text = new StringBuilder();
    private final int maxLength;
    private long omitted;

    RecordsText(int maxLength) {
        this.maxLength = maxLength;
    }

    void add(String line) {
        if (omitted > 0 || line.length() >= maxLength - text.length()) {
            omitted++;
        } else {
            text.append(line).append('\n');
        }
    }

    @Override
    public String toString() {
        return text
                + (omitted == 0
                        ? ""
                        : "... " + Phrases.count(omitted, "more line")
                                + "; wirecord explain without --site lists all records.\n");
    }
}
