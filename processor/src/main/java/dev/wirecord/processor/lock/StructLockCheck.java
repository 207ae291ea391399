package dev.wirecord.processor.lock;

import dev.wirecord.logical.LogicalType.Kind;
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
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Compares the fields of a record with those that are locked. */
final class StructLockCheck {

    private final Versions message;
    private final LockAdvice advice;
    private final Versions flexible;
    private final Diagnostics diagnostics;
    private final JavaFactsCheck javaFacts;
    private final NewFieldCheck newFields;

    /** A check for the fields of a message that is locked in these versions, and is flexible in some of them. */
    StructLockCheck(
            Versions message,
            Versions flexible,
            LockAdvice advice,
            Predicate<String> classExists,
            Diagnostics diagnostics) {
        this.message = message;
        this.advice = advice;
        this.flexible = flexible;
        this.diagnostics = diagnostics;
        this.javaFacts = new JavaFactsCheck(advice, classExists, diagnostics);
        this.newFields = new NewFieldCheck(message, advice, diagnostics);
    }

    /**
     * Reports what differs, and returns {@code now} with the meanings that the lock must keep.
     *
     * @param now the fields as {@code struct} has them, one for each
     */
    List<LockedField> check(
            List<LockedField> locked, List<LockedField> now, StructDeclaration struct, StructScope scope) {
        Versions around = scope.versions();
        List<LockedField> before = LockedField.within(locked, around);
        List<FieldPair> unpaired = new ArrayList<>();
        for (int i = 0; i < now.size(); i++) {
            FieldDeclaration field = struct.fields().get(i);
            now.get(i).within(around).ifPresent(clipped -> unpaired.add(new FieldPair(field, clipped, null)));
        }
        List<LockedField> gone = new ArrayList<>(before);
        List<FieldPair> pairs = FieldPair.match(unpaired, gone, struct);
        List<FieldPair> moved = FieldOrder.moved(pairs, before);
        FieldSite holder = scope.holder();
        boolean hasNew = pairs.stream()
                .anyMatch(pair ->
                        pair.locked() == null && !pair.now().positional().isNone());
        if (holder != null && (hasNew || !gone.isEmpty() || !moved.isEmpty())) {
            // The fields of a synthetic struct cannot be restored one by one.
            report(
                    holder,
                    "layout",
                    layout(before),
                    layout(LockedField.within(now, around)),
                    holder.anchor(),
                    advice.replace(holder));
            return now;
        }
        gone.forEach(field -> reportGone(field, struct, around));
        newFields.check(pairs, now, struct, scope);
        List<LockedField> updated = new ArrayList<>(now);
        for (FieldPair pair : pairs) {
            if (pair.locked() != null) {
                int index = struct.fields().indexOf(pair.declaration());
                boolean retired = scope.retired() || struct.retired().contains(pair.declaration());
                updated.set(index, compare(new FieldSite(pair, scope, retired), now.get(index)));
            }
        }
        for (FieldPair pair : moved) {
            String name = pair.declaration().component();
            diagnostics.report(pair.declaration().anchor(), LockProblem.LOCK_FIELD_MOVED, name, message);
        }
        return updated;
    }

    private void reportGone(LockedField field, StructDeclaration struct, Versions around) {
        String remedy = advice.remove(field, around);
        diagnostics.report(struct.anchor(), LockProblem.LOCK_FIELD_GONE, LockText.line(field), message, remedy);
    }

    /** Compares one field, and returns what to lock; {@code whole} has all versions and members, locked or not. */
    private LockedField compare(FieldSite site, LockedField whole) {
        LockedField locked = site.pair().locked();
        if (!whole.type().equals(locked.type())) {
            report(site, "type", locked.type(), whole.type(), site.anchor(), advice.replace(site));
            return whole;
        }
        // A changed meaning often changes the default or the members too, which would only repeat the error.
        if (!compareMeaning(site)) {
            return whole;
        }
        compareAttributes(site);
        JavaFacts facts = javaFacts.check(site);
        StructDeclaration struct = site.pair().declaration().struct();
        LockedField updated = whole.with(
                site.retired() && locked.meaning().kind() != Kind.PLAIN
                        ? locked.meaning()
                        : locked.meaning()
                                .updatedTo(whole.meaning(), site.versions().highest()),
                facts,
                struct == null ? List.of() : check(locked.fields(), whole.fields(), struct, site.members()));
        // A retired component can have a plain type, whose default released programs must still accept.
        if (facts.retired() && !whole.positional().isNone() && !updated.hasValidDefault()) {
            diagnostics.report(site.anchor(), LockProblem.LOCK_RETIRED_DEFAULT, site.label(), LockText.line(locked));
        }
        return updated;
    }

    /** Reports a changed unit, absent value or code, and returns whether released values keep their meaning. */
    private boolean compareMeaning(FieldSite site) {
        LockedMeaning locked = site.pair().locked().meaning();
        LockedMeaning now = site.pair().now().meaning();
        if (locked.kind() != now.kind() && locked.kind() != Kind.PLAIN && now.kind() != Kind.PLAIN) {
            String before = locked.kind().keyword();
            report(site, "meaning", before, now.kind().keyword(), site.anchor(), advice.replace(site));
            return false;
        }
        boolean isPlain = now.kind() == Kind.PLAIN && now.absent().isEmpty();
        if (!isPlain && !locked.absent().isEmpty() && !locked.absent().equals(now.absent())) {
            String absent = now.absent().isEmpty() ? "none" : now.absent();
            report(site, "absent value", locked.absent(), absent, site.anchor(), advice.replace(site));
            return false;
        }
        // A retired field is never read or written, so it must not freeze an enum that other fields use.
        return site.retired() || locked.kind() != now.kind() || new CodeLockCheck(advice, diagnostics).check(site);
    }

    private void compareAttributes(FieldSite site) {
        FieldDeclaration field = site.pair().declaration();
        LockedField locked = site.pair().locked();
        LockedField now = site.pair().now();
        Versions around = site.scope().versions();
        report(
                site,
                "range",
                locked.versions(),
                now.versions(),
                field.versions().anchor(),
                advice.remove(locked, around));
        if (locked.tag() != now.tag() || !locked.tagged().equals(now.tagged())) {
            SourceAnchor anchor = locked.tag() != now.tag()
                    ? field.tag().anchor()
                    : field.tagged().anchor();
            report(site, "tag", tag(locked), tag(now), anchor, "a new tagged field takes the next unused tag");
        }
        report(
                site,
                "nullable range",
                locked.nullable(),
                now.nullable(),
                field.nullable().anchor(),
                advice.changeNullable(locked, around));
        // An override says nothing until the message is flexible.
        if (flexible.intersects(around)) {
            String inherited = "the range of the message";
            report(
                    site,
                    "flexible override",
                    Objects.requireNonNullElse(locked.flexible(), inherited),
                    Objects.requireNonNullElse(now.flexible(), inherited),
                    field.flexible().anchor(),
                    advice.replace(site));
        }
        // An Optional cannot declare the default of the nullable field that it replaces, and an enum that is encoded by
        // name needs a first default before a version can omit it.
        boolean isFirstDefault =
                !locked.meaning().names().isEmpty() && locked.defaultText().isEmpty();
        if (site.usesDefault() || !(site.pair().isNullableOptional() || isFirstDefault)) {
            SourceAnchor anchor = field.defaultValue().anchor();
            report(site, "default", standard(locked), standard(now), anchor, advice.replace(site));
        }
    }

    private void report(FieldSite site, String what, Object locked, Object now, SourceAnchor anchor, String remedy) {
        if (!locked.equals(now)) {
            diagnostics.report(
                    site.isSynthetic() ? site.anchor() : anchor,
                    LockProblem.LOCK_FIELD_CHANGED,
                    what,
                    site.label(),
                    locked,
                    message,
                    now,
                    site.isSynthetic() ? advice.replace(site) : remedy);
        }
    }

    private static String layout(List<LockedField> fields) {
        return fields.stream().map(LockText::line).collect(Collectors.joining(", ", "{", "}"));
    }

    private static String tag(LockedField field) {
        return field.hasTag() ? field.tag() + " in " + field.tagged() : "none";
    }

    private static String standard(LockedField field) {
        return Optional.of(field.defaultText()).filter(text -> !text.isEmpty()).orElse("that of its type");
    }
}
