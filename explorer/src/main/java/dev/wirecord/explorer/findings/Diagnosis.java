package dev.wirecord.explorer.findings;

import java.util.List;

/**
 * The findings of a capture or recording.
 *
 * @param findings the findings, worst first
 * @param unchecked lower-case phrases for the traffic that may hide further incidents
 * @param command formats the evidence of a finding
 */
public record Diagnosis(List<Finding> findings, List<String> unchecked, EvidenceCommand command) {

    private static final int MAX_WORST = 5;

    /** Returns the few findings that a summary opens with. */
    public List<Finding> worst() {
        return findings.subList(0, Math.min(findings.size(), MAX_WORST));
    }

    /** Returns the sentences that follow or replace the findings; an empty string if there is nothing to add. */
    public String note() {
        if (unchecked.isEmpty()) {
            return findings.isEmpty() ? "None." : "";
        }
        return (findings.isEmpty() ? "Inconclusive. " : "") + "Not checked: " + String.join("; ", unchecked) + ".";
    }
}
