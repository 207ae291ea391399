package dev.wirecord.net;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.wirecord.conversation.KafkaError;
import dev.wirecord.kafka.ApiVersionsRequest;
import dev.wirecord.kafka.ApiVersionsRequestBuilder;
import dev.wirecord.kafka.ApiVersionsResponseBuilder;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.RequestHeader;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A client always notices {@code fail}: kafka-clients finds the error in the response, or the connection closes. */
class FailRuleTest {
    private final MockBroker mock = MockBroker.start();
    private final KafkaProxy proxy = KafkaProxy.to(mock.address());

    @AfterEach
    void close() {
        proxy.close();
        mock.close();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void requestsThatNameNothingFailInEveryApiAndVersion(boolean isProxied) throws IOException {
        ScriptedBroker broker = isProxied ? proxy : mock;
        List<String> unharmed = new ArrayList<>();
        for (ApiKeys api : ApiKeys.clientApis()) {
            for (short version = api.oldestVersion(); version <= api.latestVersion(false); version++) {
                broker.rules().reset();
                broker.on(RawClient.REGISTRY.request(api.id).recordType(), Object.class)
                        .fail(KafkaError.BROKER_NOT_AVAILABLE);
                if (!isFailed(broker, new RequestHeader(api, version, "test", 1))) {
                    unharmed.add(api + " v" + version);
                }
                broker.verify();
            }
        }

        assertEquals(List.of(), unharmed);
    }

    private static boolean isFailed(ScriptedBroker broker, RequestHeader header) throws IOException {
        try (RawSaslClient client = new RawSaslClient(broker.address())) {
            client.sendRequest(header.apiVersion(), header.apiKey().messageType.newRequest());
            return client.read()
                    .map(bytes -> AbstractResponse.parseResponse(ByteBuffer.wrap(bytes), header)
                            .data()
                            .toString()
                            .contains("rrorCode=" + Errors.BROKER_NOT_AVAILABLE.code()))
                    .orElse(true);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void unsupportedVersionForApiVersionsIsSentAsVersionZero(boolean isProxied) throws IOException {
        ScriptedBroker broker = isProxied ? proxy : mock;
        short code = Errors.UNSUPPORTED_VERSION.code();
        broker.on(ApiVersionsRequest.class).onCall(1).fail(KafkaError.UNSUPPORTED_VERSION);
        broker.on(ApiVersionsRequest.class)
                .onCall(2)
                .answer(request ->
                        new ApiVersionsResponseBuilder().errorCode(code).build());
        broker.on(ApiVersionsRequest.class)
                .onCall(3)
                .change((request, response) -> ApiVersionsResponseBuilder.from(response)
                        .errorCode(code)
                        .build());
        try (RawClient client = new RawClient(broker.address())) {
            client.repeat(3, 3, new ApiVersionsRequestBuilder().build()).send();
            for (int i = 0; i < 3; i++) {
                ByteBuffer body = client.read().orElseThrow().position(2 * Integer.BYTES);

                assertEquals(code, new ApiVersionsResponseData(new ByteBufferAccessor(body), (short) 0).errorCode());
                assertEquals(0, body.remaining());
            }
        }
    }
}
