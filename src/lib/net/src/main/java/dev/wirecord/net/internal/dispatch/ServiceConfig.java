package dev.wirecord.net.internal.dispatch;

/**
 * The options that only a server has.
 *
 * @param isService whether an oversized request fails alone, and a graceful close ends with the calls in flight and tells the
 *     clients so
 * @param maxTotalInFlightBytes the size of the {@link MemoryBudget}
 * @param isHardLimit whether the user has set that size, so that requests must never exceed it
 */
public record ServiceConfig(boolean isService, long maxTotalInFlightBytes, boolean isHardLimit) {

    public static final ServiceConfig NONE = new ServiceConfig(false, MemoryBudget.UNLIMITED, false);

    public ServiceConfig withMaxTotalInFlightBytes(long bytes) {
        if (bytes < 1) {
            throw new IllegalArgumentException("maxTotalInFlightBytes must be positive, but was " + bytes);
        }
        return new ServiceConfig(isService, bytes, /* isHardLimit= */ true);
    }
}
