package dev.wirecord.json.internal;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;

/** Matches the names in typed and foreign input with the constants of an enum. */
public final class EnumNames {

    private EnumNames() {}

    /** Returns the constants that differ from the text at most in letter case or spaces. */
    static List<String> similar(Collection<String> constants, String text) {
        String name = text.strip().replace(" ", "");
        List<String> similar = new ArrayList<>();
        for (String constant : constants) {
            if (constant.equalsIgnoreCase(name) && !similar.contains(constant)) {
                similar.add(constant);
            }
        }
        return similar;
    }

    /** Returns whether input would take a stored name for another one, unless it is written as {@code unknown(name)}. */
    static boolean needsEscape(Set<String> constants, String name) {
        return !constants.contains(name)
                && (OpenEnumText.unknownValue(name) != null
                        || similar(constants, name).size() == 1);
    }

    /** Returns the input that is stored as exactly this name. */
    public static String escape(Set<String> constants, String name) {
        return needsEscape(constants, name) ? OpenEnumText.of(name) : name;
    }
}
