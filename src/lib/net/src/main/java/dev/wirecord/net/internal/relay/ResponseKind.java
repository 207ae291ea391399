package dev.wirecord.net.internal.relay;

import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.conversation.ApiKeys;
import dev.wirecord.conversation.KafkaError;
import dev.wirecord.error.KafkaCodecException;
import dev.wirecord.frame.FailureFrame;
import dev.wirecord.kafka.MetadataResponse;
import dev.wirecord.net.internal.Catalog;
import dev.wirecord.plan.FieldPlan;
import dev.wirecord.plan.FieldWalk;
import dev.wirecord.plan.MessagePlan;
import dev.wirecord.plan.Selector;
import dev.wirecord.schema.FieldHints;
import dev.wirecord.schema.ScalarType;
import java.nio.ByteBuffer;
import java.util.Optional;

/**
 * What a response says about the client's session. Kafka closes the connection of an unauthenticated client, but proxies that
 * terminate SASL may send an error response first. That has no error code at all if the request has no topics, so only a
 * success counts.
 */
enum ResponseKind {
    /** At least one part of the request has succeeded, and none has an authentication error. */
    SUCCESS,
    AUTHENTICATION_ERROR,
    /** There are only other errors. A proxy can send those before it checks the session. */
    OTHER_ERROR,
    /** The response is malformed, or has no error code. */
    UNKNOWN;

    /** Classifies a response frame without changing its position. */
    static ResponseKind of(CodecRegistry registry, int apiKey, int version, ByteBuffer frame) {
        try {
            MessagePlan plan = MessagePlan.of(registry.response(apiKey), version);
            Optional<FailureFrame> failure = FailureFrame.read(plan.schema(), version, frame);
            if (failure.isPresent()) {
                return isAuthenticationError(failure.get().code()) ? AUTHENTICATION_ERROR : OTHER_ERROR;
            }
            ResponseKind kind = new Walk(plan, frame.duplicate()).run();
            // Before version 13, only the topics of a Metadata response have error codes.
            return kind != AUTHENTICATION_ERROR && kind != SUCCESS && listsBrokers(registry, apiKey, version, frame)
                    ? SUCCESS
                    : kind;
        } catch (KafkaCodecException e) {
            return UNKNOWN;
        }
    }

    private static boolean isAuthenticationError(short code) {
        return code == KafkaError.SASL_AUTHENTICATION_FAILED.code() || code == KafkaError.ILLEGAL_SASL_STATE.code();
    }

    private static boolean listsBrokers(CodecRegistry registry, int apiKey, int version, ByteBuffer frame) {
        if (apiKey != ApiKeys.METADATA || Catalog.isCustom(registry, apiKey)) {
            return false;
        }
        var metadata = (MetadataResponse) Catalog.LENIENT_FRAMES
                .decodeResponse(frame.duplicate(), apiKey, version)
                .body();
        return !metadata.brokers().isEmpty();
    }

    /** Reads the error codes of a frame, and skips all else. */
    private static final class Walk extends FieldWalk<FieldPlan> {
        private static final Selector<FieldPlan> CODES = (message, struct, field) ->
                field.valueType() == ScalarType.INT16 && FieldHints.isErrorCode(field.schema()) ? field : null;

        private final MessagePlan plan;
        private ResponseKind kind = UNKNOWN;

        Walk(MessagePlan plan, ByteBuffer frame) {
            super(plan.openFrame(frame));
            this.plan = plan;
        }

        ResponseKind run() {
            walkSelected(plan.select(CODES));
            return kind;
        }

        @Override
        protected boolean visit(FieldPlan role, FieldPlan field, int structStart) {
            short code = in.readInt16();
            if (isAuthenticationError(code)) {
                kind = AUTHENTICATION_ERROR;
            } else if (kind == UNKNOWN || kind == OTHER_ERROR) {
                kind = code == KafkaError.NONE.code() ? SUCCESS : OTHER_ERROR;
            }
            return true;
        }
    }
}
