package dev.wirecord.processor.lock;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the tags that a draft had only in its own version. A program that was built with it rejects them in earlier ones. */
final class DraftTags {

    private DraftTags() {}

    /**
     * Returns the fields that now have such a tag in the locked versions.
     *
     * @param now the fields as they are declared for the locked versions
     */
    static Stream<LockedField> inLockedVersions(
            List<LockedField> draft, List<LockedField> locked, List<LockedField> now) {
        return now.stream().filter(field -> !field.facts().retired()).flatMap(field -> {
            Optional<LockedField> inDraft = find(field, draft);
            Optional<LockedField> inLocked = find(field, locked);
            if (inDraft.isEmpty()) {
                return Stream.empty();
            }
            if (inLocked.isEmpty()) {
                return field.hasTag() && !inDraft.orElseThrow().facts().retired() ? Stream.of(field) : Stream.empty();
            }
            return inLockedVersions(
                    inDraft.orElseThrow().fields(), inLocked.orElseThrow().fields(), field.fields());
        });
    }

    private static Optional<LockedField> find(LockedField field, List<LockedField> fields) {
        return fields.stream()
                .filter(other -> field.hasTag()
                        ? other.tag() == field.tag()
                        : other.name().equals(field.name()))
                .findFirst();
    }
}
