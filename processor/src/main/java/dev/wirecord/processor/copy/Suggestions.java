package dev.wirecord.processor.copy;

import dev.wirecord.logical.SourceFacts;
import dev.wirecord.processor.declaration.DerivedTags;
import dev.wirecord.processor.schemas.NearWords;
import dev.wirecord.schema.FieldSchema;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.stream.Stream;

/** Finds the member of the original that a copy's member was probably meant to be. */
final class Suggestions {

    private Suggestions() {}

    /**
     * Returns the best match: by an equal name, then by a similar spelling, then by a name that contains the other.
     *
     * @param names the names of the copy's member, including its JSON name and its aliases
     * @param unused the original's members that the copy does not have
     */
    static Optional<FieldSchema> find(List<String> names, List<FieldSchema> unused) {
        return Stream.<BiPredicate<String, String>>of(
                        (one, other) -> DerivedTags.of(one) == DerivedTags.of(other),
                        (one, other) -> NearWords.of(one, List.of(other)).isPresent(),
                        (one, other) -> isAffix(one, other) || isAffix(other, one))
                .flatMap(matches -> unused.stream()
                        .filter(field -> namesOf(field)
                                .anyMatch(other ->
                                        names.stream().anyMatch(one -> !one.isEmpty() && matches.test(one, other)))))
                .findFirst();
    }

    /** Returns the original's unused constant with a similar spelling, or else its only one. */
    static Optional<String> constant(String name, List<String> unused) {
        return unused.stream()
                .filter(other -> DerivedTags.of(other) == DerivedTags.of(name))
                .findFirst()
                .or(() -> NearWords.of(name, unused))
                .or(() -> unused.size() == 1 ? Optional.of(unused.get(0)) : Optional.empty());
    }

    private static Stream<String> namesOf(FieldSchema field) {
        SourceFacts facts = SourceFacts.of(field);
        return Stream.concat(Stream.of(field.name(), facts.component()), facts.aliases().stream())
                .filter(name -> !name.isEmpty());
    }

    /** Returns whether a name is the first or the last words of another, as {@code Id} is of {@code OrderId}. */
    private static boolean isAffix(String part, String whole) {
        String word = part.substring(0, 1).toUpperCase(Locale.ROOT) + part.substring(1);
        return whole.endsWith(word)
                || (whole.length() > word.length()
                        && whole.startsWith(word)
                        && !Character.isLowerCase(whole.charAt(word.length())));
    }
}
