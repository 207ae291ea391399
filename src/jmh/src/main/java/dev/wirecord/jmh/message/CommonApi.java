package dev.wirecord.jmh.message;

import org.apache.kafka.common.protocol.ApiKeys;

/** The APIs that make up most of a client's traffic, each in a recent version and with small messages. */
public enum CommonApi {
    PRODUCE(ApiKeys.PRODUCE, 13),
    FETCH(ApiKeys.FETCH, 18),
    HEARTBEAT(ApiKeys.HEARTBEAT, 4),
    CONSUMER_GROUP_HEARTBEAT(ApiKeys.CONSUMER_GROUP_HEARTBEAT, 1),
    OFFSET_COMMIT(ApiKeys.OFFSET_COMMIT, 9),
    LIST_OFFSETS(ApiKeys.LIST_OFFSETS, 10),
    METADATA(ApiKeys.METADATA, 13),
    FIND_COORDINATOR(ApiKeys.FIND_COORDINATOR, 6);

    private final short key;
    private final short version;

    CommonApi(ApiKeys api, int version) {
        this.key = api.id;
        this.version = (short) version;
    }

    /** Returns the API key. */
    public short key() {
        return key;
    }

    /** Returns the API version that the messages are valid in. */
    public short version() {
        return version;
    }

    /** Returns a random request. */
    public Object request(Draw draw) {
        return switch (this) {
            case PRODUCE -> SmallRequests.produce(draw);
            case FETCH -> SmallRequests.fetch(draw);
            case HEARTBEAT -> SmallRequests.heartbeat(draw);
            case CONSUMER_GROUP_HEARTBEAT -> SmallRequests.consumerGroupHeartbeat(draw);
            case OFFSET_COMMIT -> SmallRequests.offsetCommit(draw);
            case LIST_OFFSETS -> SmallRequests.listOffsets(draw);
            case METADATA -> SmallRequests.metadata(draw);
            case FIND_COORDINATOR -> SmallRequests.findCoordinator(draw);
        };
    }

    /** Returns a random response. */
    public Object response(Draw draw) {
        return switch (this) {
            case PRODUCE -> SmallResponses.produce(draw);
            case FETCH -> SmallResponses.fetch(draw);
            case HEARTBEAT -> SmallResponses.heartbeat();
            case CONSUMER_GROUP_HEARTBEAT -> SmallResponses.consumerGroupHeartbeat(draw);
            case OFFSET_COMMIT -> SmallResponses.offsetCommit(draw);
            case LIST_OFFSETS -> SmallResponses.listOffsets(draw);
            case METADATA -> SmallResponses.metadata(draw);
            case FIND_COORDINATOR -> SmallResponses.findCoordinator(draw);
        };
    }
}
