package dev.wirecord.json;

import dev.wirecord.json.internal.OpenEnumText;
import dev.wirecord.type.OpenEnum;
import org.jspecify.annotations.Nullable;

/**
 * The JSON text of an unknown {@link OpenEnum} value, such as {@code unknown(7)} or {@code unknown(SHIPPED)}. A bare name
 * would not do: it could be a typo in a request, or a name that {@code @JsonProperty} has changed.
 */
final class UnknownEnumText {

    private UnknownEnumText() {}

    /**
     * Returns the text of a value that is not a constant.
     *
     * @throws IllegalStateException if a mapper has lost the value
     */
    static String format(OpenEnum<?> value) {
        return OpenEnumText.of(value.unknownName()
                .orElseGet(() -> String.valueOf(value.unknownCode().orElseThrow())));
    }

    /** Parses the text of an unknown value, which may be a constant of a newer enum. Returns null for any other text. */
    static @Nullable OpenEnum<?> parse(Class<?> enumType, String text) {
        String value = OpenEnumText.unknownValue(text);
        if (value == null) {
            return null;
        }
        OpenEnum<?> constant = constant(enumType, value);
        if (constant != null) {
            return constant;
        }
        try {
            return OpenEnum.unknown(Integer.parseInt(value));
        } catch (NumberFormatException notACode) {
            return OpenEnum.unknown(value);
        }
    }

    /** Returns the constant with this name, or null. */
    static @Nullable OpenEnum<?> constant(Class<?> enumType, String name) {
        for (Object constant : enumType.getEnumConstants()) {
            if (((Enum<?>) constant).name().equals(name)) {
                return wrap(constant);
            }
        }
        return null;
    }

    /** Wraps what Jackson has read for the enum, which is null if it is configured to ignore unknown names. */
    @SuppressWarnings({"unchecked", "rawtypes"}) // The enum is known only at run time.
    static @Nullable OpenEnum<?> wrap(@Nullable Object constant) {
        return constant == null ? null : OpenEnum.of((Enum) constant);
    }
}
