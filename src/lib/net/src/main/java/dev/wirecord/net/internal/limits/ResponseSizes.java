package dev.wirecord.net.internal.limits;

import dev.wirecord.conversation.ApiKeys;

/**
 * Knows which requests a transport can pipeline without running out of memory. A filter can wait for a response that comes
 * after those of all forwarded requests, so these cannot be left in the broker's socket as back pressure. The only limit is
 * to forward fewer of them.
 */
public final class ResponseSizes {

    private ResponseSizes() {}

    /** Returns false only for the frequent APIs whose response has a fixed size, or one element for each in the request. */
    public static boolean canBeLarge(int apiKey) {
        return switch (apiKey) {
            case ApiKeys.PRODUCE,
                    ApiKeys.LIST_OFFSETS,
                    ApiKeys.OFFSET_FOR_LEADER_EPOCH,
                    ApiKeys.FIND_COORDINATOR,
                    ApiKeys.HEARTBEAT,
                    ApiKeys.LEAVE_GROUP,
                    ApiKeys.OFFSET_COMMIT,
                    ApiKeys.SHARE_ACKNOWLEDGE,
                    ApiKeys.INIT_PRODUCER_ID,
                    ApiKeys.ADD_PARTITIONS_TO_TXN,
                    ApiKeys.ADD_OFFSETS_TO_TXN,
                    ApiKeys.TXN_OFFSET_COMMIT,
                    ApiKeys.END_TXN,
                    ApiKeys.API_VERSIONS,
                    ApiKeys.SASL_HANDSHAKE,
                    ApiKeys.SASL_AUTHENTICATE,
                    ApiKeys.GET_TELEMETRY_SUBSCRIPTIONS,
                    ApiKeys.PUSH_TELEMETRY -> false;
            default -> true;
        };
    }
}
