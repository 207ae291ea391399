package dev.wirecord.explorer.summary;

import dev.wirecord.conversation.KafkaError;
import dev.wirecord.explain.FieldValues;
import dev.wirecord.explorer.inspect.ExchangeDetails;
import dev.wirecord.explorer.inspect.Fields;
import dev.wirecord.explorer.inspect.NameText;
import java.time.Duration;
import java.time.Instant;

/**
 * What the requests of all group protocols have in common. It holds no frames.
 *
 * @param time when the request was sent
 * @param responseTime when the response arrived; the request's time without one
 * @param api the API and version
 * @param client the client's address
 * @param clientId the client id
 * @param result the response's top-level error code
 */
record GroupRequest(Instant time, Instant responseTime, String api, String client, String clientId, Result result) {

    /** The error codes that the histories distinguish. */
    enum Result {
        SUCCESS,
        REBALANCE_IN_PROGRESS,
        MEMBER_ID_REQUIRED,
        OTHER_ERROR,
        /** The response is missing, or truncated before its error code. */
        UNKNOWN;

        static Result of(FieldValues response) {
            if (!response.has("ErrorCode")) {
                return UNKNOWN;
            }
            long code = Fields.number(response, "ErrorCode", -1);
            if (code == KafkaError.REBALANCE_IN_PROGRESS.code()) {
                return REBALANCE_IN_PROGRESS;
            }
            if (code == KafkaError.MEMBER_ID_REQUIRED.code()) {
                return MEMBER_ID_REQUIRED;
            }
            return code == 0 ? SUCCESS : OTHER_ERROR;
        }
    }

    static GroupRequest of(ExchangeDetails exchange, FieldValues response) {
        return new GroupRequest(
                exchange.time(),
                exchange.time().plus(exchange.latency().orElse(Duration.ZERO)),
                exchange.apiVersion(),
                exchange.client(),
                NameText.abbreviate(exchange.clientId()),
                Result.of(response));
    }

    /** Returns a string field, cut to the length that the summary keeps. */
    static String name(FieldValues struct, String field) {
        return NameText.abbreviate(Fields.string(struct, field));
    }

    /** Returns this request as the trigger of a rebalance. */
    Trigger asTrigger(Trigger.Cause cause, String memberId, String reason) {
        Instant at = cause == Trigger.Cause.NOT_VISIBLE ? responseTime : time;
        return new Trigger(cause, at, api, client, clientId, memberId, reason);
    }

    /** Estimates the memory of an exchange with this request and the given other strings. */
    long estimateBytes(String... names) {
        long characters = (long) api.length() + client.length() + clientId.length();
        for (String name : names) {
            characters += name.length();
        }
        return 300 + characters;
    }
}
