package dev.wirecord.oracle;

import java.nio.ByteBuffer;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.protocol.MessageUtil;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.jspecify.annotations.Nullable;

/** Creates the response that kafka-clients builds for a failed request. */
public final class KafkaErrorResponse {

    private KafkaErrorResponse() {}

    /** Returns the body of the response, or null if there is none. */
    public static @Nullable ByteBuffer body(int apiKey, int version, byte[] request, Errors error) {
        return body(apiKey, version, request, error.exception());
    }

    /** Returns the body of the response to an exception, which may have a custom message, or null if there is none. */
    public static @Nullable ByteBuffer body(int apiKey, int version, byte[] request, Throwable exception) {
        AbstractRequest parsed = AbstractRequest.parseRequest(
                        ApiKeys.forId(apiKey), (short) version, new ByteBufferAccessor(ByteBuffer.wrap(request)))
                .request;
        AbstractResponse response = parsed.getErrorResponse(0, exception);
        return response == null
                ? null
                : MessageUtil.toByteBufferAccessor(response.data(), (short) version)
                        .buffer();
    }
}
