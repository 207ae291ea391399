package dev.wirecord.explorer.inspect;

import dev.wirecord.conversation.Exchange;

/** How an exchange ended. The names appear in JSON output, so they must not change. */
public enum ExchangeOutcome {
    RESPONDED(""),
    NO_RESPONSE_EXPECTED("acks=0"),
    /** The proxy streamed the response to the client without keeping a copy. */
    RESPONSE_NOT_RECORDED("response not recorded"),
    /** A recording or a live listing has no response, and does not know why. */
    NO_RESPONSE(""),
    RESPONSE_MISSING("response not captured"),
    RESET_BY_BROKER("connection reset by the broker"),
    RESET_BY_CLIENT("connection reset by the client"),
    CLOSED_BY_BROKER("connection closed by the broker"),
    CLOSED_BY_CLIENT("connection closed by the client"),
    END_OF_CAPTURE("in flight at the end of the capture"),
    REQUESTS_ONLY("only requests were captured");

    private final String reason;

    ExchangeOutcome(String reason) {
        this.reason = reason;
    }

    /** Returns the outcome as far as the exchange itself shows it. */
    public static ExchangeOutcome of(Exchange exchange) {
        if (exchange.answer().isPresent()) {
            return RESPONDED;
        }
        if (exchange.latency().isPresent()) {
            return RESPONSE_NOT_RECORDED;
        }
        return exchange.expectsResponse() ? NO_RESPONSE : NO_RESPONSE_EXPECTED;
    }

    /** Returns why there is no response, as a lower-case phrase; an empty string if there is one or the reason is unknown. */
    public String reason() {
        return reason;
    }

    /** Returns whether the request expects a response and none was seen. */
    public boolean lacksResponse() {
        return this != RESPONDED && this != NO_RESPONSE_EXPECTED && this != RESPONSE_NOT_RECORDED;
    }
}
