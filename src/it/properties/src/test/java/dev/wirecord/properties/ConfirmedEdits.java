package dev.wirecord.properties;

import dev.wirecord.properties.JavaType.Struct;
import dev.wirecord.support.Page;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** The errors of one build that its author confirms with an annotation on the field, as they advise. */
final class ConfirmedEdits {

    private final Map<Declaration, List<String>> errors = new HashMap<>();

    static boolean isConfirmable(String error) {
        return error.matches("(?s)\\[Lock(TagDropped|NullAllowed|TimeNew|DefaultZero|KeyChange|TagEncoding)].*");
    }

    /** Confirms the errors of a declaration, and returns false if one cannot be confirmed, or already was. */
    boolean confirm(Declaration declaration, List<String> found) {
        List<String> known = errors.computeIfAbsent(declaration, _ -> new ArrayList<>());
        return found.stream().allMatch(error -> isConfirmable(error) && !known.contains(error)) && known.addAll(found);
    }

    List<String> of(Declaration declaration) {
        return errors.getOrDefault(declaration, List.of());
    }

    /** Returns the source of a declaration with the annotation on each field that a confirmed error names. */
    String applyTo(String source, Declaration declaration) {
        List<String> named = Page.matches("` on (\\w+), and remove it", String.join(" ", of(declaration)));
        List<String> fields = declaration.types().stream()
                .filter(Struct.class::isInstance)
                .flatMap(type -> ((Struct) type).allFields().stream())
                .filter(field -> named.contains(field.component()))
                .map(field -> FieldSource.type(field.type()) + " " + field.component())
                .distinct()
                .toList();
        String annotated = source;
        for (String field : fields) {
            // Parameters of that name get it too, which has no effect.
            annotated = annotated.replaceAll(
                    "(?<![\\w.])" + Pattern.quote(field) + "\\b", "@java.lang.SuppressWarnings(\"wirecord\") $0");
        }
        return annotated;
    }
}
