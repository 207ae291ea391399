package dev.wirecord.processor.lock;

import dev.wirecord.processor.declaration.MessageDeclaration;
import dev.wirecord.processor.diagnostic.Diagnostics;
import dev.wirecord.processor.diagnostic.LockProblem;
import dev.wirecord.processor.diagnostic.SourceAnchor;
import dev.wirecord.schema.Versions;
import java.util.List;
import java.util.function.Predicate;

/** Compares a message with what is locked of it, version by version: what other versions are like does not matter. */
final class LockCheck {

    private LockCheck() {}

    /** Reports each edit that changes the bytes of a locked version, where it was made, and returns what to lock. */
    static LockedMessage check(
            LockedMessage locked,
            LockedMessage now,
            MessageDeclaration declaration,
            Predicate<String> classExists,
            Diagnostics diagnostics) {
        if (locked.differsInAnnotation(now)) {
            // One error replaces those of the fields, whose advice would not restore the bytes.
            Diagnostics differences = new Diagnostics();
            compare(locked, now, declaration, classExists, differences);
            if (!differences.isClean()) {
                diagnostics.report(
                        declaration.body().anchor(),
                        LockProblem.LOCK_ANNOTATION_CHANGED,
                        annotation(locked),
                        annotation(now),
                        locked.record());
                return now;
            }
        }
        return compare(locked, now, declaration, classExists, diagnostics);
    }

    /** Prints a note for an edit of a draft that would be reported if the draft were locked. */
    static void checkDraft(
            LockedMessage draft,
            LockedMessage now,
            MessageDeclaration declaration,
            Predicate<String> classExists,
            Diagnostics diagnostics) {
        Versions versions = draft.versions().intersect(now.versions());
        if (versions.isNone()) {
            return;
        }
        Diagnostics differences = new Diagnostics();
        check(LockedLayouts.clipped(draft, versions), now, declaration, classExists, differences);
        // An edit that also concerns the locked versions already has its own diagnostic.
        if (diagnostics.isClean() && !diagnostics.containsAll(differences)) {
            diagnostics.report(
                    declaration.body().anchor(),
                    LockProblem.LOCK_DRAFT_CHANGED,
                    versions,
                    declaration.body().className().simpleName());
        }
    }

    private static String annotation(LockedMessage message) {
        return message.isEvent() ? "@KafkaEvent" : "@KafkaMessage";
    }

    private static LockedMessage compare(
            LockedMessage locked,
            LockedMessage now,
            MessageDeclaration declaration,
            Predicate<String> classExists,
            Diagnostics diagnostics) {
        Versions versions = locked.versions();
        if (!locked.record().equals(now.record())) {
            diagnostics.report(
                    declaration.body().anchor(),
                    LockProblem.LOCK_RENAMED,
                    "Message",
                    locked.record(),
                    now.record(),
                    "declare it with another API key");
        }
        if (!now.api().equals(locked.api()) && !locked.differsInAnnotation(now)) {
            SourceAnchor anchor = declaration.apiKey().written()
                    ? declaration.apiKey().anchor()
                    : declaration.type().anchor();
            changed(
                    "API",
                    locked.api(),
                    now.api(),
                    "declare another record for the new type or API key",
                    anchor,
                    diagnostics);
        }
        if (!now.versions().contains(versions)) {
            reportRemovedVersions(locked, now.versions(), declaration.versions().anchor(), diagnostics);
            return now;
        }
        LockAdvice advice = new LockAdvice(versions, now.versions(), now.isEvent());
        Versions before = locked.flexible().intersect(versions);
        Versions after = now.flexible().intersect(versions);
        if (!before.equals(after)) {
            String remedy = before.isNone() ? advice.becomeFlexible() : "the first flexible version cannot change";
            SourceAnchor anchor = declaration.flexible().anchor();
            changed("flexible range", locked.flexible(), now.flexible(), remedy, anchor, diagnostics);
        }
        boolean keepsTags = (locked.format() >= 2 ? locked : now).keepsTags();
        List<LockedField> fields = new StructLockCheck(versions, before, advice, classExists, diagnostics)
                .check(locked.fields(), now.fields(), declaration.body(), StructScope.of(locked, keepsTags));
        return new LockedMessage(
                now.record(),
                now.api(),
                now.versions(),
                now.flexible(),
                now.format(),
                keepsTags || now.keepsTags(),
                fields);
    }

    private static void reportRemovedVersions(
            LockedMessage locked, Versions declared, SourceAnchor anchor, Diagnostics diagnostics) {
        // A version number that is unlocked at the top would later be reused with another layout.
        String condition = declared.isNone()
                ? "to retire the message"
                : declared.highest() < locked.versions().highest()
                        ? "only if the removed versions were never released"
                        : "to drop versions that no peer or stored data uses";
        diagnostics.report(
                anchor,
                LockProblem.LOCK_VERSIONS_REMOVED,
                locked.versions(),
                declared,
                condition,
                locked.versions().intersect(declared),
                locked.record());
    }

    private static void changed(
            String what, Object locked, Object now, String remedy, SourceAnchor anchor, Diagnostics diagnostics) {
        diagnostics.report(anchor, LockProblem.LOCK_MESSAGE_CHANGED, what, locked, now, remedy);
    }
}
