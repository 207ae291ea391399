package dev.wirecord.net.internal.fetch;

import dev.wirecord.kafka.ShareFetchRequest;
import java.util.UUID;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The partitions that are in a client's share session but not in the broker's, because they were rejected. The client names a
 * partition only once, so they are added to its next request and authorized again. Thread-safe.
 */
public final class RejectedPartitions {

    /** A client chooses them, and each one makes every later response larger. */
    private static final int MAX_PARTITIONS = 10_000;

    private ShareFetchAdditions partitions = new ShareFetchAdditions();
    private @Nullable SessionOwner owner;

    /** Notes the partitions of the rejected topics of a request, which has been through {@link #moveInto}. */
    public synchronized void add(ShareFetchRequest request, Predicate<UUID> isRejected) {
        owner = SessionOwner.of(request);
        int count = 0;
        for (ShareFetchRequest.FetchTopic topic : request.topics()) {
            if (isRejected.test(topic.topicId())) {
                for (int i = 0; i < topic.partitions().size() && count < MAX_PARTITIONS; i++, count++) {
                    partitions.add(topic.topicId(), topic.partitions().get(i).partitionIndex());
                }
            }
        }
        partitions.removeForgotten(request);
    }

    public synchronized boolean isEmpty() {
        return partitions.isEmpty();
    }

    /** Moves the noted partitions into a request that continues their session. */
    public synchronized ShareFetchRequest moveInto(ShareFetchRequest request) {
        ShareFetchAdditions noted = partitions;
        partitions = new ShareFetchAdditions();
        noted.removeForgotten(request);
        return owner != null && owner.isContinuedBy(request) ? noted.moveInto(request) : request;
    }
}
