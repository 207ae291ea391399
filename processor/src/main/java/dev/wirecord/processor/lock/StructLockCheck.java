package dev.wirecord.processor.lock;

import dev.wirecord.processor.declaration.FieldDeclaration;
import dev.wirecord.processor.declaration.StructDeclaration;
import dev.wirecord.processor.diagnostic.Diagnostics;
import dev.wirecord.processor.diagnostic.LockProblem;
import dev.wirecord.processor.diagnostic.SourceAnchor;
import dev.wirecord.schema.Versions;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** Compares the fields of a record with those that are locked. */
final class StructLockCheck {

    private final Versions message;
    private final LockAdvice advice;
    private final Versions flexible;
    private final Diagnostics diagnostics;

    /** A check for the fields of a message that is locked in these versions, and is flexible in some of them. */
    StructLockCheck(Versions message, Versions flexible, LockAdvice advice, Diagnostics diagnostics) {
        this.message = message;
        this.advice = advice;
        this.flexible = flexible;
        this.diagnostics = diagnostics;
    }

    /**
     * Reports what differs.
     *
     * @param now the fields as {@code struct} has them, one for each
     * @param around the locked versions in which the struct occurs
     */
    void check(List<LockedField> locked, List<LockedField> now, StructDeclaration struct, Versions around) {
        List<LockedField> before = LockedField.within(locked, around);
        List<FieldPair> unpaired = new ArrayList<>();
        for (int i = 0; i < now.size(); i++) {
            FieldDeclaration field = struct.fields().get(i);
            now.get(i).within(around).ifPresent(clipped -> unpaired.add(new FieldPair(field, clipped, null)));
        }
        List<LockedField> gone = new ArrayList<>(before);
        List<FieldPair> pairs = FieldPair.match(unpaired, gone);
        gone.forEach(field -> reportGone(field, struct, around));
        for (FieldPair pair : pairs) {
            if (pair.locked() == null) {
                reportNew(pair, around);
            } else {
                compare(
                        pair,
                        now.get(struct.fields().indexOf(pair.declaration())).fields(),
                        around);
            }
        }
        for (FieldPair pair : FieldOrder.moved(pairs, before)) {
            String name = pair.declaration().component();
            diagnostics.report(pair.declaration().anchor(), LockProblem.LOCK_FIELD_MOVED, name, message);
        }
    }

    private void reportGone(LockedField field, StructDeclaration struct, Versions around) {
        String remedy = advice.remove(field, around);
        diagnostics.report(struct.anchor(), LockProblem.LOCK_FIELD_GONE, LockText.line(field), message, remedy);
    }

    /** A tagged field may come at any time: readers that do not know its tag skip it (KIP-482). */
    private void reportNew(FieldPair pair, Versions around) {
        LockedField field = pair.now();
        if (!field.positional().isNone()) {
            diagnostics.report(
                    pair.declaration().versions().anchor(),
                    LockProblem.LOCK_FIELD_NEW,
                    pair.declaration().component(),
                    message,
                    advice.add(field, around));
        }
    }

    /** Compares one field; {@code members} has one entry per component of its struct, locked or not. */
    private void compare(FieldPair pair, List<LockedField> members, Versions around) {
        FieldDeclaration field = pair.declaration();
        LockedField locked = pair.locked();
        LockedField now = pair.now();
        if (!now.type().equals(locked.type())) {
            report(field, "type", locked.type(), now.type(), field.anchor(), advice.replace(locked, around));
            return;
        }
        report(
                field,
                "range",
                locked.versions(),
                now.versions(),
                field.versions().anchor(),
                advice.remove(locked, around));
        if (locked.tag() != now.tag() || !locked.tagged().equals(now.tagged())) {
            SourceAnchor anchor = locked.tag() != now.tag()
                    ? field.tag().anchor()
                    : field.tagged().anchor();
            report(field, "tag", tag(locked), tag(now), anchor, "a new tagged field takes the next unused tag");
        }
        report(
                field,
                "nullable range",
                locked.nullable(),
                now.nullable(),
                field.nullable().anchor(),
                advice.changeNullable(locked, around));
        // An override says nothing until the message is flexible.
        if (flexible.intersects(around)) {
            String inherited = "the range of the message";
            report(
                    field,
                    "flexible override",
                    Objects.requireNonNullElse(locked.flexible(), inherited),
                    Objects.requireNonNullElse(now.flexible(), inherited),
                    field.flexible().anchor(),
                    advice.replace(locked, around));
        }
        SourceAnchor defaultAnchor = field.defaultValue().anchor();
        report(field, "default", standard(locked), standard(now), defaultAnchor, advice.replace(locked, around));
        if (field.struct() != null) {
            check(locked.fields(), members, field.struct(), around.intersect(locked.versions()));
        }
    }

    private void report(
            FieldDeclaration field, String what, Object locked, Object now, SourceAnchor anchor, String remedy) {
        if (!locked.equals(now)) {
            diagnostics.report(
                    anchor, LockProblem.LOCK_FIELD_CHANGED, what, field.component(), locked, message, now, remedy);
        }
    }

    private static String tag(LockedField field) {
        return field.hasTag() ? field.tag() + " in " + field.tagged() : "none";
    }

    private static String standard(LockedField field) {
        return Optional.of(field.defaultText()).filter(text -> !text.isEmpty()).orElse("that of its type");
    }
}
