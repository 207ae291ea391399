package dev.wirecord.explorer.timeline;

import dev.wirecord.conversation.Exchange;

/** How a row shows the end of an exchange. */
public enum Outcome {
    /** The response is present. */
    ANSWERED("answered", ""),
    /** The recording has only the latency of the response. */
    UNKEPT("unkept", "response not recorded"),
    /** The request expects a response, and the input has none. */
    UNANSWERED("unanswered", "no response"),
    /** The request expects no response. */
    UNASKED("unasked", "no response expected (acks=0)");

    private final String style;
    private final String text;

    Outcome(String style, String text) {
        this.style = style;
        this.text = text;
    }

    static Outcome of(Exchange exchange) {
        if (exchange.answer().isPresent()) {
            return ANSWERED;
        }
        if (exchange.latency().isPresent()) {
            return UNKEPT;
        }
        return exchange.expectsResponse() ? UNANSWERED : UNASKED;
    }

    /** Returns the CSS class of the row. */
    public String style() {
        return style;
    }

    /** Returns the row's remark; an empty string if the response is present. */
    public String text() {
        return text;
    }
}
