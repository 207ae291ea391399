package dev.wirecord.properties;

import dev.wirecord.properties.ClassName.Location;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Never returns a name twice, so a name identifies a field, constant or type in all generations of a message. All types
 * are nested in the message, so the source file of a diagnostic identifies the message.
 */
final class NumberedNames implements Names {

    private static final Pattern NAME = Pattern.compile("\\b(type|name)[0-9]+\\b");

    private final ClassName message;
    private int count;

    NumberedNames(String packageName) {
        message = new ClassName(Location.MESSAGE_PACKAGE, packageName, List.of("Message"));
    }

    /** Returns the numbered names that occur in the text, in lower case. */
    static Set<String> findIn(String text) {
        return NAME.matcher(text.toLowerCase(Locale.ROOT))
                .results()
                .map(match -> match.group())
                .collect(Collectors.toSet());
    }

    @Override
    public ClassName message() {
        return message;
    }

    ClassName newType() {
        return message.nested("Type" + count++);
    }

    String newMember() {
        return newMember(new HashSet<>());
    }

    @Override
    public String newMember(Set<String> taken) {
        String name = "name" + count++;
        taken.add(name);
        return name;
    }

    @Override
    public ClassName next(Location from) {
        return newType();
    }

    @Override
    public ClassName near(ClassName other) {
        return newType();
    }
}
