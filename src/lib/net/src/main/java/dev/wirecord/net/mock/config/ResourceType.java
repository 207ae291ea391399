package dev.wirecord.net.mock.config;

/** The config resource types, with their ids in requests and responses. */
public enum ResourceType {
    /** A topic. */
    TOPIC(2, 1),
    /** A broker, or all of them. */
    BROKER(4, 2),
    /** The loggers of a broker (KIP-412). */
    BROKER_LOGGER(8, 6),
    /** A client metrics subscription (KIP-714). */
    CLIENT_METRICS(16, 7),
    /** A group of any protocol. */
    GROUP(32, 8);

    private final int id;
    private final int source;

    ResourceType(int id, int source) {
        this.id = id;
        this.source = source;
    }

    /** Returns the id in requests. */
    byte id() {
        return (byte) id;
    }

    /** Returns the config source that DescribeConfigs reports for values set on this type. */
    byte source() {
        return (byte) source;
    }
}
