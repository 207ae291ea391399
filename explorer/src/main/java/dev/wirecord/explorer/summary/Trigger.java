package dev.wirecord.explorer.summary;

import java.time.Instant;

/**
 * The request that triggered a rebalance, or that first revealed it if the cause is not in the traffic.
 *
 * @param cause the cause
 * @param time when the request was sent, or when the response revealed the rebalance
 * @param api the request's API and version
 * @param client the client's address
 * @param clientId the client id
 * @param memberId the member id; empty if unknown
 * @param reason the request's {@code Reason} field (KIP-800); empty without one
 */
public record Trigger(
        Cause cause, Instant time, String api, String client, String clientId, String memberId, String reason) {

    /** The causes of rebalances. The names appear in JSON output, so they must not change. */
    public enum Cause {
        MEMBER_JOINED("new member joined"),
        MEMBER_REJOINED("known member rejoined"),
        MEMBER_LEFT("member left"),
        SUBSCRIPTION_CHANGED("subscription changed"),
        NOT_VISIBLE("no visible cause");

        private final String text;

        Cause(String text) {
            this.text = text;
        }

        /** Returns the cause as a lower-case phrase. */
        public String text() {
            return text;
        }
    }

    /** Returns this request as evidence of a rebalance that something else triggered. */
    Trigger withoutCause() {
        return new Trigger(Cause.NOT_VISIBLE, time, api, client, clientId, memberId, reason);
    }
}
