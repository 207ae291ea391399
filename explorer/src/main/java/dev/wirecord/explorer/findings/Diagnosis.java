package dev.wirecord.explorer.findings;

import java.util.List;

/**
 * The findings of a capture or recording.
 *
 * @param findings the findings, worst first
 * @param checked lower-case phrases for what was checked; none if there were no requests
 * @param unchecked lower-case phrases for the traffic that may hide further incidents
 * @param command formats the evidence of a finding
 */
public record Diagnosis(List<Finding> findings, List<String> checked, List<String> unchecked, EvidenceCommand command) {

    private static final int MAX_WORST = 5;

    /** Returns the few findings that a summary opens with. */
    public List<Finding> worst() {
        return findings.subList(0, Math.min(findings.size(), MAX_WORST));
    }

    /** Returns the sentences that follow or replace the findings; an empty string if there is nothing to add. */
    public String note() {
        String rest = unchecked.isEmpty() ? "" : "Not checked: " + String.join("; ", unchecked) + ".";
        if (!findings.isEmpty()) {
            return rest;
        }
        if (checked.isEmpty()) {
            return ("Inconclusive: there are no requests to check. " + rest).strip();
        }
        return (rest.isEmpty() ? "None." : "None in the traffic that could be checked. " + rest) + " Checked: "
                + String.join("; ", checked) + ".";
    }
}
