package dev.wirecord.net.internal.limits;

/** The request size limits that all transports share. */
public final class RequestSizes {

    /** The default of Kafka's sasl.server.max.receive.size. */
    public static final int MAX_UNAUTHENTICATED_BYTES = 512 << 10;

    private RequestSizes() {}

    /** Describes a request that exceeds {@link #MAX_UNAUTHENTICATED_BYTES}. */
    public static String tooLargeBeforeAuthentication(int size) {
        return "a request of " + size + " bytes exceeds the limit of " + MAX_UNAUTHENTICATED_BYTES
                + " before authentication";
    }
}
