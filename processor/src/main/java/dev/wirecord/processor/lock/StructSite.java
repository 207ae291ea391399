package dev.wirecord.processor.lock;

import dev.wirecord.processor.declaration.StructDeclaration;
import java.util.List;
import java.util.stream.IntStream;

/**
 * A record at one place in a locked message.
 *
 * @param locked the fields that the lock has there
 * @param pairs the record's fields in locked versions, with their partners among those
 */
record StructSite(StructDeclaration declaration, StructScope scope, List<LockedField> locked, List<FieldPair> pairs) {

    AdviceSyntax syntax() {
        return AdviceSyntax.of(declaration);
    }

    /** Returns the removed fields of a class that may have been renamed to this new one. */
    List<LockedField> renamedTo(LockedField added) {
        return locked.stream()
                .filter(field -> declaration.isOrderedByName()
                        && !field.hasTag()
                        && !field.facts().retired())
                .filter(field -> pairs.stream().noneMatch(pair -> field.equals(pair.locked())))
                .filter(field -> Renames.haveSameType(field, added))
                .toList();
    }

    /** Returns the lowest tag that is above all declared and locked ones. */
    int nextTag() {
        return 1 + tags().max().orElse(-1);
    }

    /** Returns the tags that are declared or locked. */
    IntStream tags() {
        return IntStream.concat(
                declaration.fields().stream().mapToInt(field -> field.tag().value()),
                locked.stream().mapToInt(LockedField::tag));
    }

    /** Returns the component of the untagged field that is locked before this one, or an empty string for the first. */
    String predecessor(LockedField field) {
        return locked.stream()
                .takeWhile(each -> !each.name().equals(field.name()))
                .filter(each -> !each.positional().isNone())
                .reduce((earlier, later) -> later)
                .map(this::component)
                .orElse("");
    }

    private String component(LockedField field) {
        return pairs.stream()
                .filter(pair -> field.equals(pair.locked()))
                .map(pair -> pair.declaration().component())
                .findFirst()
                .orElseGet(() -> LockedSource.component(field));
    }
}
