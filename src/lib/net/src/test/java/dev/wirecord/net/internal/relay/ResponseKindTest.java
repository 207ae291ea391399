package dev.wirecord.net.internal.relay;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.codec.Api;
import dev.wirecord.codec.CodecEntry;
import dev.wirecord.conversation.ApiKeys;
import dev.wirecord.conversation.KafkaError;
import dev.wirecord.explain.FieldValues;
import dev.wirecord.explain.ValueWriter;
import dev.wirecord.frame.FrameBytes;
import dev.wirecord.frame.ResponseHeader;
import dev.wirecord.kafka.LeaveGroupResponseBuilder;
import dev.wirecord.kafka.LeaveGroupResponse_MemberResponseBuilder;
import dev.wirecord.kafka.MetadataResponseBuilder;
import dev.wirecord.kafka.MetadataResponse_MetadataResponseBrokerBuilder;
import dev.wirecord.net.internal.Catalog;
import dev.wirecord.oracle.KafkaErrorResponse;
import dev.wirecord.schema.MessageSchema;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class ResponseKindTest {

    private static final FieldValues DEFAULTS = new FieldValues(Map.of(), Collections.emptySortedMap());

    /** Proxies such as Kroxylicious reject with these responses. An empty request leaves the least room for the error. */
    @ParameterizedTest
    @EnumSource(names = {"SASL_AUTHENTICATION_FAILED", "ILLEGAL_SASL_STATE", "CLUSTER_AUTHORIZATION_FAILED"})
    void noErrorResponseOfKafkaClientsIsASuccess(Errors error) {
        List<String> successes = new ArrayList<>();
        int checked = 0;
        for (Api api : Catalog.REGISTRY.apis()) {
            CodecEntry request = api.request().orElseThrow();
            for (int version = request.versions().lowest();
                    version <= request.versions().highest();
                    version++) {
                ByteBuffer frame = errorResponse(request.apiKey(), version, error);
                if (frame != null) {
                    checked++;
                    if (ResponseKind.of(Catalog.REGISTRY, request.apiKey(), version, frame) == ResponseKind.SUCCESS) {
                        successes.add(request.name() + " v" + version);
                    }
                }
            }
        }

        assertEquals(List.of(), successes);
        assertTrue(checked > 250, "checked only " + checked + " versions");
    }

    private static @Nullable ByteBuffer errorResponse(int apiKey, int version, Errors error) {
        byte[] request = ValueWriter.write(Catalog.REGISTRY.request(apiKey).schema(), version, DEFAULTS);
        ByteBuffer body;
        try {
            body = KafkaErrorResponse.body(apiKey, version, request, error);
        } catch (RuntimeException e) {
            // kafka-clients rejects some empty requests, so no proxy responds to them.
            return null;
        }
        if (body == null) {
            return null;
        }
        byte[] bytes = new byte[body.remaining()];
        body.get(bytes);
        MessageSchema schema = Catalog.REGISTRY.response(apiKey).schema();
        return ByteBuffer.wrap(FrameBytes.of(schema, version, 0, null, bytes));
    }

    @ParameterizedTest
    @CsvSource({
        "NONE, NONE, SUCCESS",
        "NONE, UNKNOWN_MEMBER_ID, SUCCESS",
        "NOT_COORDINATOR, UNKNOWN_MEMBER_ID, OTHER_ERROR",
        "NONE, SASL_AUTHENTICATION_FAILED, AUTHENTICATION_ERROR",
        "ILLEGAL_SASL_STATE, NONE, AUTHENTICATION_ERROR"
    })
    void anAuthenticationErrorInAnyPartWins(KafkaError top, KafkaError nested, ResponseKind expected) {
        var member = new LeaveGroupResponse_MemberResponseBuilder()
                .errorCode(nested.code())
                .build();

        assertEquals(
                expected,
                kind(
                        ApiKeys.LEAVE_GROUP,
                        4,
                        new LeaveGroupResponseBuilder()
                                .errorCode(top.code())
                                .members(List.of(member))
                                .build()));
    }

    @Test
    void metadataWithoutErrorCodesNeedsABroker() {
        MetadataResponseBuilder metadata = new MetadataResponseBuilder();
        assertEquals(ResponseKind.UNKNOWN, kind(ApiKeys.METADATA, 12, metadata.build()));

        metadata.brokers(List.of(new MetadataResponse_MetadataResponseBrokerBuilder().build()));
        assertEquals(ResponseKind.SUCCESS, kind(ApiKeys.METADATA, 12, metadata.build()));
    }

    @Test
    void aTruncatedResponseIsUnknown() {
        ByteBuffer frame = ByteBuffer.allocate(9).putInt(0, 5);

        assertEquals(ResponseKind.UNKNOWN, ResponseKind.of(Catalog.REGISTRY, ApiKeys.HEARTBEAT, 0, frame));
    }

    private static ResponseKind kind(int apiKey, int version, Object body) {
        byte[] frame = Catalog.FRAMES.encodeResponse(apiKey, version, new ResponseHeader(0), body);
        return ResponseKind.of(Catalog.REGISTRY, apiKey, version, ByteBuffer.wrap(frame));
    }
}
