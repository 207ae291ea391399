package dev.wirecord.net.internal.fetch;

import dev.wirecord.kafka.ShareFetchRequest;
import dev.wirecord.kafka.ShareFetchRequestBuilder;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * What a record filter adds to the next ShareFetch request of a connection. It releases the records that it has withheld, whose
 * locks would otherwise stall their partition. A ShareAcknowledge request of its own would invalidate the client's session
 * epoch. Thread-safe.
 */
public final class ShareSession {

    private record Withheld(SessionOwner owner, ShareFetchAdditions releases, long deadlineNanos) {}

    private @Nullable Withheld withheld;
    private int maxBytes = Integer.MAX_VALUE;

    /** Takes ownership of {@code releases}. */
    public synchronized void releaseLater(ShareFetchRequest request, ShareFetchAdditions releases, int lockTimeoutMs) {
        // Well before the locks expire: a release without a lock would also fail the client's acknowledgements.
        long deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(lockTimeoutMs) / 2;
        withheld = new Withheld(SessionOwner.of(request), releases, deadline);
    }

    /**
     * Makes later responses fit into the filter's limit. Each release counts as a delivery attempt, so a record that is deferred
     * again and again would be archived without ever being delivered. The size therefore drops to half of what fitted, and
     * grows only by doubling. The filter's {@code FetchSize} needs no such margin, because a Fetch can be repeated without limit.
     *
     * @param usage the part of the limit that the last response used
     * @param passedBytes the compressed size of its batches that fitted
     */
    public synchronized void adjustMaxBytes(double usage, int passedBytes) {
        if (usage >= 1) {
            maxBytes = Math.max(1, passedBytes / 2);
        } else if (usage > 0 && usage < 0.25) {
            maxBytes = (int) Math.min(Integer.MAX_VALUE, 2L * maxBytes);
        }
    }

    /** Returns false if {@link #amend} would change nothing, so that the request need not be decoded. */
    public synchronized boolean hasAmendments() {
        return withheld != null || maxBytes != Integer.MAX_VALUE;
    }

    public synchronized ShareFetchRequest amend(ShareFetchRequest request) {
        ShareFetchRequest limited = ShareFetchRequestBuilder.from(request)
                .maxBytes(Math.min(request.maxBytes(), maxBytes))
                .build();
        Withheld last = withheld;
        withheld = null;
        return last != null && last.owner().isContinuedBy(request) && System.nanoTime() - last.deadlineNanos() < 0
                ? last.releases().moveInto(limited)
                : limited;
    }
}
