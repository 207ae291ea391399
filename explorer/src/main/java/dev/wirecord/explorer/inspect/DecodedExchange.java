package dev.wirecord.explorer.inspect;

import dev.wirecord.conversation.Exchange;
import dev.wirecord.explain.FieldValues;
import org.jspecify.annotations.Nullable;

/** An exchange whose redacted fields are decoded on first use. It holds the frames, so it must not be retained. Not thread-safe. */
public final class DecodedExchange {

    private final Exchange exchange;
    private final ExchangeDetails details;
    private final ApiDecoder decoder;
    private final boolean isSelected;
    private boolean isSample;
    private @Nullable FieldValues request;
    private @Nullable FieldValues response;

    /** Wraps an inspected exchange. */
    public DecodedExchange(Exchange exchange, ExchangeDetails details, ApiDecoders decoders, boolean isSelected) {
        this.isSelected = isSelected;
        this.exchange = exchange;
        this.details = details;
        this.decoder = decoders.of(exchange);
    }

    /** Returns the exchange with its frames. */
    public Exchange exchange() {
        return exchange;
    }

    /** Returns the result of the inspection. */
    public ExchangeDetails details() {
        return details;
    }

    /** Returns the decoder of the exchange's API version. */
    public ApiDecoder decoder() {
        return decoder;
    }

    /** Returns whether the filters select the exchange. */
    public boolean isSelected() {
        return isSelected;
    }

    /** Notes that a finding may link to the exchange. */
    public void markAsSample() {
        isSample = true;
    }

    /** Returns whether a finding may link to the exchange, so that a page must keep it. */
    public boolean isSample() {
        return isSample;
    }

    /** Returns the key of the exchange's connection. */
    public ConnectionKey connection() {
        return ConnectionKey.of(exchange);
    }

    /** Returns the request's fields that are present and valid. */
    public FieldValues request() {
        if (request == null) {
            request = decoder.request(exchange);
        }
        return request;
    }

    /** Returns the response's fields that are present and valid. */
    public FieldValues response() {
        if (response == null) {
            response = decoder.response(exchange);
        }
        return response;
    }

    /** Returns the response's throttle time in milliseconds; 0 if it has none or is malformed. */
    public long throttleMs() {
        return details.problems().contains(Problem.MALFORMED_RESPONSE)
                ? 0
                : Math.max(0, Fields.number(response(), "ThrottleTimeMs", 0));
    }
}
