package dev.wirecord.processor.lock;

import dev.wirecord.logical.LogicalType.Kind;
import dev.wirecord.processor.declaration.FieldDeclaration;
import dev.wirecord.processor.diagnostic.SourceAnchor;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Chooses the tags of new fields that several structs may inherit. The lock does not record which structs those are, so
 * the tags are above all that it has.
 */
final class SharedTags {

    private final Map<SourceAnchor, Integer> chosen = new HashMap<>();
    private int next;

    SharedTags(Collection<LockedMessage> blocks) {
        blocks.forEach(block -> reserve(block.fields(), /* areCases= */ false));
    }

    private void reserve(List<LockedField> fields, boolean areCases) {
        for (LockedField field : fields) {
            next = areCases ? next : Math.max(next, field.tag() + 1);
            reserve(field.fields(), field.meaning().kind() == Kind.UNION);
        }
    }

    /** Returns the tag of a field, which is the same for each struct that has the field. */
    int of(FieldDeclaration field, int lowest) {
        return chosen.computeIfAbsent(field.anchor(), any -> {
            next = Math.max(next, lowest) + 1;
            return next - 1;
        });
    }
}
