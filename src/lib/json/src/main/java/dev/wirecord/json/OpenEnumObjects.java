package dev.wirecord.json;

import dev.wirecord.type.OpenEnum;
import java.util.Collection;
import java.util.Locale;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The JSON object that Jackson writes for an {@link OpenEnum} without Wirecord's module, such as
 * {@code {"constant":"PAID","name":null,"code":0}}. A mapper may omit members that are null or 0, and capitalize names.
 */
final class OpenEnumObjects {

    static final String CONSTANT = "constant";
    static final String NAME = "name";
    static final String CODE = "code";

    private static final Set<String> MEMBERS = Set.of(CONSTANT, NAME, CODE, "known");

    private OpenEnumObjects() {}

    static String normalize(String member) {
        return member.toLowerCase(Locale.ROOT);
    }

    /**
     * Returns whether an object with these normalized members has this form.
     *
     * @param isEnumScalar whether the enum's own JSON is never an object, which could have a name and a code too
     */
    static boolean matches(Collection<String> members, boolean isEnumScalar) {
        return MEMBERS.containsAll(members)
                && (members.contains(CONSTANT) || (isEnumScalar && (members.contains(NAME) || members.contains(CODE))));
    }

    /** Returns the value of an object without a constant. A name from an older program may be a constant by now. */
    static OpenEnum<?> unknown(Class<?> enumType, @Nullable String name, int code) {
        if (name == null) {
            return OpenEnum.unknown(code);
        }
        OpenEnum<?> constant = UnknownEnumText.constant(enumType, name);
        return constant != null ? constant : OpenEnum.unknown(name);
    }
}
