package dev.wirecord.processor.diagnostic;

import java.util.Collection;
import java.util.List;

/** Lists messages in a diagnostic. */
public final class MessageNames {

    private MessageNames() {}

    /** Joins the simple names of the records, or their qualified names if two have the same simple name. */
    public static String join(Collection<String> records) {
        List<String> qualified = records.stream().distinct().sorted().toList();
        List<String> simple = qualified.stream()
                .map(name -> name.substring(name.lastIndexOf('.') + 1))
                .distinct()
                .sorted()
                .toList();
        List<String> names = simple.size() == qualified.size() ? simple : qualified;
        return names.size() == 1
                ? names.getFirst()
                : String.join(", ", names.subList(0, names.size() - 1)) + " and " + names.getLast();
    }
}
