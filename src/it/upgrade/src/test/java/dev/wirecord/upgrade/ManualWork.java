package dev.wirecord.upgrade;

import static org.junit.jupiter.api.Assertions.fail;

import java.util.Collection;

/** Reports what an upgrade has left to do. */
final class ManualWork {

    private ManualWork() {}

    /** Fails with two lines unless there are no items: the file and the task, and then the items. */
    static void assertNone(String file, String task, Collection<String> items) {
        if (!items.isEmpty()) {
            fail(file + ": " + task + ":\n  " + String.join(", ", items));
        }
    }
}
