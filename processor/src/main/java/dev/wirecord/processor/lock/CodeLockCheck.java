package dev.wirecord.processor.lock;

import dev.wirecord.logical.LogicalType.Kind;
import dev.wirecord.logical.LogicalType.Unknown;
import dev.wirecord.processor.diagnostic.Diagnostics;
import dev.wirecord.processor.diagnostic.LockProblem;
import dev.wirecord.schema.Versions;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Compares the codes or names of an enum or a sealed interface with the locked ones. */
final class CodeLockCheck {

    private final LockAdvice advice;
    private final Diagnostics diagnostics;

    CodeLockCheck(LockAdvice advice, Diagnostics diagnostics) {
        this.advice = advice;
        this.diagnostics = diagnostics;
    }

    /** Reports incompatible codes, and returns whether every locked code still has its meaning. */
    boolean check(FieldSite site) {
        Map<Integer, String> locked = site.pair().locked().meaning().codes();
        Map<Integer, String> now = site.pair().now().meaning().codes();
        Map<String, Integer> byName = new HashMap<>();
        now.forEach((code, name) -> byName.put(name, code));
        boolean isKept = true;
        for (Map.Entry<Integer, String> entry : locked.entrySet()) {
            int code = entry.getKey();
            String name = entry.getValue();
            int current = byName.getOrDefault(name, code);
            if (current != code) {
                diagnostics.report(site.anchor(), LockProblem.LOCK_CODE_CHANGED, name, site.label(), code, current);
                isKept = false;
            } else if (!now.containsKey(code)) {
                diagnostics.report(site.anchor(), LockProblem.LOCK_CODE_REMOVED, code, name, site.label());
                isKept = false;
            } else if (!name.equals(now.get(code))) {
                diagnostics.report(
                        site.anchor(),
                        LockProblem.LOCK_RENAMED,
                        "Code " + code + " of " + site.label() + ":",
                        name,
                        now.get(code),
                        "add a new code instead");
            }
        }
        now.forEach((code, name) -> {
            if (!locked.containsKey(code) && !locked.containsValue(name)) {
                checkNew(site, code, name);
            }
        });
        checkOpen(site);
        return checkNames(site) && isKept;
    }

    /** Reports a new constant in an event that programs can rewrite only with an {@code OpenEnum}. */
    private void checkOpen(FieldSite site) {
        LockedMeaning locked = site.pair().locked().meaning();
        LockedMeaning now = site.pair().now().meaning();
        boolean hasGrown = now.codes().size() + now.names().size()
                > locked.codes().size() + locked.names().size();
        if (advice.isEvent() && now.kind() == Kind.ENUM && hasGrown && !isPreserved(site)) {
            diagnostics.report(site.anchor(), LockProblem.LOCK_ENUM_CLOSED, site.label());
        }
    }

    private static boolean isPreserved(FieldSite site) {
        return site.pair().declaration().type().conversion().logicalType().unknown() == Unknown.PRESERVED;
    }

    private boolean checkNames(FieldSite site) {
        Set<String> locked = site.pair().locked().meaning().names();
        Set<String> now = site.pair().now().meaning().names();
        List<String> removed =
                locked.stream().filter(name -> !now.contains(name)).toList();
        removed.forEach(name -> diagnostics.report(site.anchor(), LockProblem.LOCK_NAME_REMOVED, name, site.label()));
        // A renamed constant is one error, not two.
        if (removed.isEmpty()) {
            now.stream()
                    .filter(name -> !locked.contains(name))
                    .forEach(name -> whyRejected(site)
                            .ifPresent(reason -> diagnostics.report(
                                    site.anchor(),
                                    LockProblem.LOCK_NAME_NEW,
                                    name,
                                    site.label(),
                                    reason,
                                    advice.addCode(site, "name"),
                                    site.path())));
        }
        return removed.isEmpty();
    }

    private void checkNew(FieldSite site, int code, String name) {
        whyRejected(site)
                .ifPresent(reason -> diagnostics.report(
                        site.anchor(),
                        LockProblem.LOCK_CODE_NEW,
                        code,
                        name,
                        site.label(),
                        reason,
                        advice.addCode(site, "code"),
                        site.path()));
    }

    /** Checks all locked versions, because a constant has no versions of its own and can be written in any of them. */
    private static Optional<String> whyRejected(FieldSite site) {
        Versions fallback = site.pair().locked().meaning().fallback();
        boolean isPreserved = isPreserved(site);
        if (!isPreserved && site.isMapKey()) {
            return Optional.of(
                    "released readers reject it: even with a @KafkaUnknown fallback, two unknown codes in one Map are a duplicate key");
        }
        if (!isPreserved && site.scope().set() != null) {
            return Optional.of(
                    "released readers reject it: even with a @KafkaUnknown fallback, it can make two elements of a Set equal");
        }
        return fallback.contains(site.versions())
                ? Optional.empty()
                : Optional.of("versions " + site.versions().subtract(fallback).orElse(site.versions())
                        + " were locked without a @KafkaUnknown fallback, so their readers reject it");
    }
}
