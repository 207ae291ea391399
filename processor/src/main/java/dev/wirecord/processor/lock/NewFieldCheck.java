package dev.wirecord.processor.lock;

import dev.wirecord.processor.declaration.FieldDeclaration;
import dev.wirecord.processor.declaration.StructDeclaration;
import dev.wirecord.processor.diagnostic.Diagnostics;
import dev.wirecord.processor.diagnostic.LockProblem;
import dev.wirecord.processor.diagnostic.SourceAnchor;
import dev.wirecord.schema.Versions;
import java.util.List;
import java.util.Optional;

/** Checks the fields that a locked struct has gained. */
final class NewFieldCheck {

    private final Versions message;
    private final LockAdvice advice;
    private final Diagnostics diagnostics;

    /** Creates a check for a message that is locked in these versions. */
    NewFieldCheck(Versions message, LockAdvice advice, Diagnostics diagnostics) {
        this.message = message;
        this.advice = advice;
        this.diagnostics = diagnostics;
    }

    /**
     * Reports new fields that released programs cannot handle.
     *
     * @param pairs the fields in locked versions
     * @param now all fields of {@code struct}, in its order
     */
    void check(List<FieldPair> pairs, List<LockedField> now, StructDeclaration struct, StructScope scope) {
        for (FieldPair pair : pairs) {
            if (pair.locked() == null) {
                checkInLockedVersions(pair, struct, scope);
            } else if (pair.locked().facts().retired() && !pair.now().facts().retired()) {
                checkNanDefault(pair.declaration(), pair.now());
            }
        }
        for (int i = 0; i < now.size(); i++) {
            FieldDeclaration field = struct.fields().get(i);
            if (now.get(i).versions().lowest() > message.highest()
                    && !now.get(i).facts().retired()) {
                if (field.ignorable()) {
                    checkSetElement(field, struct, scope);
                }
                if (scope.omittable()) {
                    checkNanDefault(field, now.get(i));
                }
            }
        }
    }

    /** Accepts a tagged field, which readers that do not know its tag skip (KIP-482). */
    private void checkInLockedVersions(FieldPair pair, StructDeclaration struct, StructScope scope) {
        FieldDeclaration field = pair.declaration();
        if (!pair.now().positional().isNone()) {
            diagnostics.report(
                    field.versions().anchor(),
                    LockProblem.LOCK_FIELD_NEW,
                    field.component(),
                    message,
                    advice.add(pair.now(), scope.versions()));
            return;
        }
        // A tag that is added as retired, or inside a retired one, is checked too: restoring it does not repeat this.
        checkSetElement(field, struct, scope);
        if (scope.keepsTags()) {
            checkLayout(pair, scope);
        }
        if (!pair.now().facts().retired()) {
            checkNanDefault(field, pair.now());
            checkKept(field, struct, scope);
        }
    }

    /** Reports a new tag of an event that is lost when a released program rewrites the value. */
    private void checkKept(FieldDeclaration field, StructDeclaration struct, StructScope scope) {
        boolean keepsNow = !struct.taggedFields().isEmpty();
        // In a set the tag is an error, and a new sealed case is checked with the codes.
        if (advice.isEvent() && !(keepsNow && scope.keepsTags()) && scope.set() == null && !struct.synthetic()) {
            String record = struct.className().simpleName();
            diagnostics.report(
                    field.anchor(),
                    LockProblem.LOCK_TAG_DROPPED,
                    field.component(),
                    record,
                    keepsNow ? "" : ", and add `TaggedFields unknown` to " + record + ", which keeps its bytes");
        }
    }

    /** Reports a field that released readers of a set do not see, although it may be all that distinguishes two elements. */
    private void checkSetElement(FieldDeclaration field, StructDeclaration struct, StructScope scope) {
        FieldSite set = scope.set();
        if (set != null && !struct.synthetic()) {
            diagnostics.report(
                    field.anchor(),
                    LockProblem.LOCK_SET_ELEMENT,
                    field.component(),
                    set.label(),
                    message,
                    advice.addToSetElement());
        }
    }

    private void checkNanDefault(FieldDeclaration field, LockedField now) {
        if (hasNanDefault(now)) {
            diagnostics.report(
                    field.anchor(),
                    LockProblem.LOCK_BYTES_CHANGE,
                    field.component(),
                    "has NaN in its default, and a tagged field with such a default is always written");
        }
    }

    private static boolean hasNanDefault(LockedField field) {
        return field.defaultText().equals("NaN")
                || (!field.isEmptyByDefault() && field.fields().stream().anyMatch(NewFieldCheck::hasNanDefault));
    }

    /** Reports a tag whose bytes would mean something else after a released program has moved them to another version. */
    private void checkLayout(FieldPair pair, StructScope scope) {
        LockedField field = pair.now();
        Versions versions = field.versions().intersect(scope.versions());
        FieldSite holder = scope.holder();
        String label =
                holder == null ? pair.declaration().component() : "Case " + field.name() + " of " + holder.label();
        SourceAnchor anchor = holder == null ? pair.declaration().anchor() : holder.anchor();
        findVarying(field, versions)
                .ifPresent(path -> diagnostics.report(
                        anchor, LockProblem.LOCK_TAG_LAYOUT, label, versions, path, advice.addVarying(holder != null)));
    }

    /** Returns the path of the first field whose encoding is not the same in all of these versions. */
    private static Optional<String> findVarying(LockedField field, Versions versions) {
        Versions present = field.versions().intersect(versions);
        // A null string or array has no marker of its own, and a nested tag is skipped or rejected, never misread.
        if (isPartial(field.positional(), versions)
                || (field.type().equals("struct") && isPartial(field.nullable(), present))
                || (field.flexible() != null && isPartial(field.flexible(), present))) {
            return Optional.of(field.name());
        }
        return field.fields().stream()
                .flatMap(member -> findVarying(member, present).stream())
                .map(path -> field.name() + "." + path)
                .findFirst();
    }

    private static boolean isPartial(Versions range, Versions versions) {
        return range.intersects(versions) && !range.contains(versions);
    }
}
