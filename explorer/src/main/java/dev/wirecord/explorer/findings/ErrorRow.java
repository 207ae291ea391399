package dev.wirecord.explorer.findings;

import dev.wirecord.conversation.KafkaError;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The responses to one client that have the same error for the same topics and groups.
 *
 * @param error the error
 * @param api the API name
 * @param client the client; null for all further ones beyond the limit
 * @param topics the first topics with this error
 * @param groups the first groups with this error
 * @param count the number of responses
 * @param isRoutine whether the error is part of normal operation, or the client soon recovered from it
 */
public record ErrorRow(
        KafkaError error,
        String api,
        @Nullable ClientName client,
        List<String> topics,
        List<String> groups,
        long count,
        boolean isRoutine) {}
