package dev.wirecord.explorer.timeline;

import dev.wirecord.explorer.findings.Phrases;
import dev.wirecord.explorer.inspect.NameText;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** The options of the page's filter for brokers, topics or groups. Rows refer to them by short keys, never by user-chosen names. */
public final class RowFilter {

    static final int MAX_OPTIONS = 5_000;
    static final int MAX_PER_ROW = 100;

    /**
     * One option of the filter.
     *
     * @param key the key that matching rows carry
     * @param label the text to show
     * @param count the number of matching rows
     */
    public record Choice(String key, String label, int count) {}

    private final String name;
    private final Map<String, Choice> choices = new HashMap<>();
    private boolean isIncomplete;

    RowFilter(String name) {
        this.name = name;
    }

    /** Counts a row's values and appends their keys. The latest label wins, because a node id may be learned late. */
    void add(List<String> values, UnaryOperator<String> label, StringBuilder keys) {
        isIncomplete |= values.size() > MAX_PER_ROW;
        for (String each : values.subList(0, Math.min(values.size(), MAX_PER_ROW))) {
            String value = NameText.abbreviate(each);
            Choice known = choices.get(value);
            if (known == null && choices.size() == MAX_OPTIONS) {
                isIncomplete = true;
                continue;
            }
            String key = known == null ? name.substring(0, 1) + choices.size() : known.key();
            choices.put(value, new Choice(key, label.apply(value), known == null ? 1 : known.count() + 1));
            keys.append(' ').append(key);
        }
    }

    /** Returns a note if a limit has made the filter incomplete. */
    Optional<String> warning() {
        return isIncomplete
                ? Optional.of("The " + name + " filter covers " + Phrases.count(MAX_OPTIONS, name) + ", and "
                        + MAX_PER_ROW + " per request. Use --" + name + " for the others.")
                : Optional.empty();
    }

    /** Returns {@code broker}, {@code topic} or {@code group}. */
    public String name() {
        return name;
    }

    /** Returns the options, sorted by label. */
    public List<Choice> choices() {
        return choices.values().stream()
                .sorted(Comparator.comparing(Choice::label))
                .toList();
    }
}
