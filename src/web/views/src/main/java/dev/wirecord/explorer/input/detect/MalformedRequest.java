package dev.wirecord.explorer.input.detect;

import dev.wirecord.conversation.ApiKeys;
import dev.wirecord.explain.MessageTree;
import dev.wirecord.explorer.input.Recognition;
import dev.wirecord.schema.MessageSchema;
import java.util.ArrayList;
import java.util.List;

/** Reports that a frame which fits a response may be a malformed request instead. The bytes alone cannot decide that. */
public final class MalformedRequest {

    private MalformedRequest() {}

    /**
     * Appends the failure of the request to the advice, if the frame starts with a known API key and version.
     *
     * @param asRequest the same frame, explained as a request, for which it is invalid; it has a schema only if
     *     the API key and the version are known
     */
    public static Recognition mention(Recognition asResponse, MessageTree asRequest) {
        MessageSchema schema = asRequest.schema();
        // Every response with a correlation id below 65,536 starts with the API key of Produce.
        if (schema == null || schema.apiKey() == ApiKeys.PRODUCE) {
            return asResponse;
        }
        List<String> advice = new ArrayList<>(asResponse.advice());
        advice.add("The frame may instead be a malformed " + schema.name() + " v" + asRequest.version()
                + ", which fails at " + asRequest.failure() + ".");
        return new Recognition(asResponse.name(), asResponse.tree(), advice, asResponse.isGuess());
    }
}
