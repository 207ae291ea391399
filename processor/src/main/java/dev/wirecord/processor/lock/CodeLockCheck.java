package dev.wirecord.processor.lock;

import dev.wirecord.processor.diagnostic.Diagnostics;
import dev.wirecord.processor.diagnostic.LockProblem;
import dev.wirecord.schema.Versions;
import java.util.HashMap;
import java.util.Map;

/** Compares the codes of an enum or a sealed interface with the locked ones. */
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
            }
        }
        now.forEach((code, name) -> {
            if (!locked.containsKey(code) && !locked.containsValue(name)) {
                checkNew(site, code, name);
            }
        });
        return isKept;
    }

    /** Checks all locked versions, because a code has no versions of its own and can be written in any of them. */
    private void checkNew(FieldSite site, int code, String name) {
        Versions fallback = site.pair().locked().meaning().fallback();
        if (fallback.contains(site.versions()) && !site.isMapKey()) {
            return;
        }
        String reason = site.isMapKey()
                ? "released readers reject it: even with a @KafkaUnknown fallback, two unknown codes in one Map are a duplicate key"
                : "versions " + site.versions().subtract(fallback).orElse(site.versions())
                        + " were locked without a @KafkaUnknown fallback, so their readers reject it";
        diagnostics.report(
                site.anchor(),
                LockProblem.LOCK_CODE_NEW,
                code,
                name,
                site.label(),
                reason,
                advice.addCode(site),
                site.path());
    }
}
