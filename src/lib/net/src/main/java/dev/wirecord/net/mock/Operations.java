package dev.wirecord.net.mock;

import java.util.stream.IntStream;

/** The authorized operations bit fields (KIP-430). The mock allows all operations. */
public final class Operations {

    private static final int READ = 3;
    private static final int WRITE = 4;
    private static final int CREATE = 5;
    private static final int DELETE = 6;
    private static final int ALTER = 7;
    private static final int DESCRIBE = 8;
    private static final int CLUSTER_ACTION = 9;
    private static final int DESCRIBE_CONFIGS = 10;
    private static final int ALTER_CONFIGS = 11;
    private static final int IDEMPOTENT_WRITE = 12;

    /** All operations on a topic. */
    public static final int ON_TOPIC =
            bits(READ, WRITE, CREATE, DELETE, ALTER, DESCRIBE, DESCRIBE_CONFIGS, ALTER_CONFIGS);

    /** All operations on a consumer group. */
    public static final int ON_GROUP = bits(READ, DELETE, DESCRIBE, DESCRIBE_CONFIGS, ALTER_CONFIGS);

    /** All operations on the cluster. */
    public static final int ON_CLUSTER =
            bits(CREATE, ALTER, DESCRIBE, CLUSTER_ACTION, DESCRIBE_CONFIGS, ALTER_CONFIGS, IDEMPOTENT_WRITE);

    /** The value in a response if the client did not request authorized operations. */
    public static final int NOT_REQUESTED = Integer.MIN_VALUE;

    private Operations() {}

    private static int bits(int... operations) {
        return IntStream.of(operations).map(operation -> 1 << operation).sum();
    }
}
