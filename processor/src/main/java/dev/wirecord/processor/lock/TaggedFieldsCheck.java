package dev.wirecord.processor.lock;

import dev.wirecord.processor.declaration.FieldDeclaration;
import dev.wirecord.processor.declaration.StructDeclaration;
import dev.wirecord.processor.diagnostic.Diagnostics;
import dev.wirecord.processor.diagnostic.TypeProblem;
import java.util.List;
import java.util.function.Predicate;

/**
 * Finds the records and classes of an event that have lost their {@code TaggedFields}. The lock never drops
 * {@code keeps-tags}, so the note repeats until it is suppressed.
 */
final class TaggedFieldsCheck {

    private final StructDeclaration event;
    private final Predicate<StructDeclaration> isCompiled;
    private final Diagnostics diagnostics;

    TaggedFieldsCheck(StructDeclaration event, Predicate<StructDeclaration> isCompiled, Diagnostics diagnostics) {
        this.event = event;
        this.isCompiled = isCompiled;
        this.diagnostics = diagnostics;
    }

    /** Compares the event with its updated block, whose fields have the declared names. */
    void check(LockedMessage block) {
        check(event, block.keepsTags(), block.fields());
    }

    private void check(StructDeclaration struct, boolean keptTags, List<LockedField> locked) {
        // For a sealed type, keeps-tags stands for its fallback case.
        if (keptTags
                && !struct.synthetic()
                && !struct.isSealedEvent()
                && struct.taggedFields().isEmpty()) {
            report(struct);
        }
        for (FieldDeclaration field : struct.fields()) {
            StructDeclaration member = field.struct();
            if (member != null) {
                locked.stream()
                        .filter(each ->
                                each.isLive() && each.name().equals(field.name().value()))
                        .forEach(each -> check(member, each.facts().keepsTags(), each.fields()));
            }
        }
    }

    private void report(StructDeclaration struct) {
        // A class file has no @SuppressWarnings, so the event gets the note for a library's type.
        StructDeclaration owner = isCompiled.test(struct) ? struct : event;
        diagnostics.report(
                owner.anchor(),
                TypeProblem.TAGGED_FIELDS_REMOVED,
                struct.className().simpleName(),
                owner.className().simpleName());
    }
}
