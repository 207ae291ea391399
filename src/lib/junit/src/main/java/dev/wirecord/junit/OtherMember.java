package dev.wirecord.junit;

import dev.wirecord.net.MockRecord;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The second application instance in a rolling deployment of a strict {@link FaultSweep}. Declare it as a parameter of the test
 * to make it consume: it then commits the first half of the uncommitted records, rounded up, in each partition that it takes.
 * That finds a consumer that resumes a returned partition from a stale offset.
 *
 * <p>The application does not get those records afterwards, so the test must count them as processed. It may have processed
 * some before the revocation without committing them.
 *
 * <p>Thread-safe.
 */
public final class OtherMember {

    private final Map<String, List<MockRecord>> consumed = new HashMap<>();
    private volatile boolean isEnabled;

    OtherMember() {}

    /**
     * Returns the records of a topic that this member has consumed so far, ordered by partition and offset. It does not wait, and
     * the list is empty in runs without a rolling deployment.
     */
    public synchronized List<MockRecord> records(String topic) {
        return List.copyOf(consumed.getOrDefault(topic, List.of()));
    }

    synchronized void add(String topic, MockRecord record) {
        consumed.computeIfAbsent(topic, any -> new ArrayList<>()).add(record);
    }

    synchronized boolean hasConsumed() {
        return !consumed.isEmpty();
    }

    void enable() {
        isEnabled = true;
    }

    /** Returns whether the test has opted in by declaring the parameter. */
    boolean isEnabled() {
        return isEnabled;
    }
}
