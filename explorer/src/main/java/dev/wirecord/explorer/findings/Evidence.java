package dev.wirecord.explorer.findings;

import dev.wirecord.explorer.inspect.BrokerName;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The filters of {@code wirecord explain} that list the occurrences of a finding. They may select related exchanges too. */
public final class Evidence {

    /** An option with more values is omitted, which only widens the selection. A {@link Tally} keeps more names than this. */
    private static final int MAX_VALUES = 3;

    private static final int MAX_APIS = 8;

    private final Map<String, List<String>> options = new LinkedHashMap<>();

    /** Selects the exchanges of a tally's clients in its APIs, and with its broker if it has only one. */
    static Evidence of(Tally tally) {
        Evidence evidence = new Evidence().anyOf("--only", tally.apis()).clients(tally);
        return tally.brokers().size() == 1 ? evidence.brokers(tally) : evidence;
    }

    /** Selects the exchanges of a tally's groups. */
    public static Evidence ofGroups(Tally tally) {
        return new Evidence().anyOf("--group", tally.groups());
    }

    Evidence errors() {
        options.put("--errors", List.of());
        return this;
    }

    /** Shows the decoded messages, for evidence that is in their fields. */
    Evidence trees() {
        options.put("--trees", List.of());
        return this;
    }

    Evidence brokers(Tally tally) {
        return anyOf(
                "--broker", tally.brokers().stream().map(BrokerName::address).toList());
    }

    Evidence clients(Tally tally) {
        return anyOf(
                "--client",
                tally.clients().stream()
                        .map(client -> client.id().isEmpty() ? client.host() : client.id())
                        .toList());
    }

    Evidence anyOf(String option, List<String> values) {
        if (!values.isEmpty()
                && (values.size() <= MAX_VALUES || (option.equals("--only") && values.size() <= MAX_APIS))) {
            options.put(option, values.stream().distinct().toList());
        }
        return this;
    }

    /** Returns the values of each option; none for a flag. */
    Map<String, List<String>> options() {
        return options;
    }
}
