package dev.wirecord.processor.lock;

import dev.wirecord.processor.declaration.ComponentSource;
import dev.wirecord.processor.declaration.DerivedTags;
import dev.wirecord.processor.declaration.FieldDeclaration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Recognizes a possible rename where the name of a field decides its tag or its position. */
final class Renames {

    private Renames() {}

    /** Compares types as a rename would leave them, although the same build may have edited a nested struct. */
    static boolean haveSameType(LockedField one, LockedField other) {
        if (!one.type().equals(other.type())
                || one.meaning().kind() != other.meaning().kind()
                || one.facts().kind() != other.facts().kind()) {
            return false;
        }
        List<LockedField> left = one.fields();
        List<LockedField> right = other.fields();
        if (left.stream().anyMatch(LockedField::hasTag)) {
            return left.stream().anyMatch(field -> right.stream().anyMatch(each -> each.tag() == field.tag()));
        }
        return left.size() == right.size()
                && IntStream.range(0, left.size()).allMatch(i -> haveSameType(left.get(i), right.get(i)));
    }

    /** Returns, for each field that may have been renamed to {@code field}, the declaration that keeps its values. */
    static String keepingOneOf(List<LockedField> candidates, FieldDeclaration field) {
        ComponentSource source = ComponentSource.of(field).without("name", "tag");
        return candidates.stream()
                .map(old -> !old.hasTag() || DerivedTags.of(old.name()) == old.tag()
                        ? source.withText("name", old.name())
                        : source.withText("name", old.name()).with("tag", old.tag()))
                .map(each -> "`" + each + "`")
                .collect(Collectors.joining(" or "));
    }
}
