package dev.wirecord.explorer.inspect;

import dev.wirecord.conversation.ApiKeys;
import dev.wirecord.conversation.Exchange;
import dev.wirecord.explain.FieldValues;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** An exchange whose redacted fields are decoded on first use. It holds the frames, so it must not be retained. Not thread-safe. */
public final class DecodedExchange {

    private static final int TRANSACTION_KEY = 1;

    private final Exchange exchange;
    private final ExchangeDetails details;
    private final ApiDecoder decoder;
    private final boolean isSelected;
    private boolean isSample;
    private String disconnect = "";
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

    /** Notes the message of the connection event that truncated one of the frames. */
    public void setDisconnect(String message) {
        disconnect = message;
    }

    /** Returns who closed the connection inside which of the frames; an empty string if neither side did. */
    public String disconnect() {
        return disconnect;
    }

    /** Returns the request's transactional id; an empty string if it has none or several. */
    public String transactionalId() {
        FieldValues fields = request();
        if (details.apiKey() == ApiKeys.FIND_COORDINATOR && Fields.number(fields, "KeyType", 0) == TRANSACTION_KEY) {
            Object key = fields.get("CoordinatorKeys") instanceof List<?> keys && keys.size() == 1
                    ? keys.get(0)
                    : fields.get("Key");
            return key instanceof String id ? NameText.abbreviate(id) : "";
        }
        return NameText.abbreviate(Fields.string(
                fields, fields.has("V3AndBelowTransactionalId") ? "V3AndBelowTransactionalId" : "TransactionalId"));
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
