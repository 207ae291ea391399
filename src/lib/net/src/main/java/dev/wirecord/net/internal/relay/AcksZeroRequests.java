package dev.wirecord.net.internal.relay;

/**
 * The requests with acks=0 that were forwarded on one connection. Some Kafka-compatible brokers respond to them, and a relay
 * must drop those responses, which no client expects. Not thread-safe.
 */
public final class AcksZeroRequests {

    // The correlation ids are kept as a range, because a producer can send any number of these requests.
    private long count;
    private int lowestId = Integer.MAX_VALUE;
    private int highestId = Integer.MIN_VALUE;

    public AcksZeroRequests() {}

    public void add(int correlationId) {
        count++;
        lowestId = Math.min(lowestId, correlationId);
        highestId = Math.max(highestId, correlationId);
    }

    /**
     * Removes the request that a response belongs to, and returns false if there is none. Match the requests that expect a
     * response first, because their ids can be within the range.
     */
    public boolean remove(int correlationId) {
        if (isEmpty() || correlationId < lowestId || correlationId > highestId) {
            return false;
        }
        count--;
        return true;
    }

    public boolean isEmpty() {
        return count == 0;
    }
}
