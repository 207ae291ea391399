package dev.wirecord.net;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.conversation.KafkaError;
import dev.wirecord.kafka.ApiVersionsRequest;
import dev.wirecord.kafka.ApiVersionsRequestBuilder;
import dev.wirecord.kafka.ApiVersionsResponse;
import dev.wirecord.kafka.ApiVersionsResponseBuilder;
import dev.wirecord.kafka.ListGroupsRequest;
import dev.wirecord.kafka.ListGroupsRequestBuilder;
import dev.wirecord.kafka.ProduceRequest;
import dev.wirecord.kafka.SaslAuthenticateRequest;
import dev.wirecord.kafka.SaslHandshakeRequest;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@link AuthenticationAgreesTest} shows how a broker treats the versions that it lacks. */
class ServerVersionsTest {
    @Test
    void advertisesTheRangesOfServedApis() throws Exception {
        try (KafkaServer server = KafkaServer.builder()
                        .sasl(SaslScript.USERS)
                        .versions(ProduceRequest.class, 3, 4)
                        .versions(ProduceRequest.class, 5, 7)
                        .versions(ListGroupsRequest.class, 1, 2)
                        .versions(SaslHandshakeRequest.class, 1, 1)
                        .versions(ApiVersionsRequest.class, 0, 2)
                        .versions(SaslAuthenticateRequest.class, 0, 1)
                        .start();
                RawClient client = new RawClient(server.address())) {
            server.on(ProduceRequest.class).fail(KafkaError.POLICY_VIOLATION);
            client.add(2, new ApiVersionsRequestBuilder().build()).send();
            assertEquals(
                    List.of("0: 5-7", "17: 1-1", "18: 0-2", "36: 0-1"),
                    ranges(client.read(2, ApiVersionsResponse.class)));
        }
    }

    @ParameterizedTest
    @CsvSource({"0, false", "1, true", "2, true", "3, false"})
    void closesOutsideTheRange(int version, boolean isServed) throws Exception {
        try (KafkaServer server = SaslScript.start(KafkaServer.builder().versions(ListGroupsRequest.class, 1, 2));
                RawClient client = new RawClient(server.address())) {
            assertEquals(
                    isServed,
                    client.add(version, new ListGroupsRequestBuilder().build())
                            .send()
                            .read()
                            .isPresent());
        }
    }

    @ParameterizedTest
    @CsvSource({"0, false", "3, false", "0, true", "3, true"})
    void apiVersionsOutsideTheRangeGetsUnsupportedVersionAsV0(int version, boolean hasRule) throws Exception {
        try (KafkaServer server = KafkaServer.builder()
                        .versions(ApiVersionsRequest.class, 1, 2)
                        .start();
                RawClient client = new RawClient(server.address())) {
            if (hasRule) {
                server.on(ApiVersionsRequest.class).answer(request -> new ApiVersionsResponseBuilder().build());
            }
            ApiVersionsRequest request = new ApiVersionsRequestBuilder().build();
            ApiVersionsResponse response =
                    client.add(version, request).add(2, request).send().read(0, ApiVersionsResponse.class);
            assertEquals(35, response.errorCode());
            assertEquals(List.of("18: 1-2"), ranges(response));
            assertEquals(0, client.read(2, ApiVersionsResponse.class).errorCode());
        }
    }

    @ParameterizedTest
    @CsvSource({"plainV0, closed", "plain aliceV0, 0 closed", "versions plain alice, 0 0 0"})
    void restrictsSaslWhateverTheRegistryContains(String script, String expected) throws Exception {
        try (KafkaServer server = KafkaServer.builder()
                .sasl(SaslScript.USERS)
                .registry(CodecRegistry.of())
                .versions(SaslHandshakeRequest.class, 1, 1)
                .versions(SaslAuthenticateRequest.class, 1, 2)
                .start()) {
            assertEquals(expected, SaslScript.run(server.address(), script));
        }
    }

    @ParameterizedTest
    @CsvSource({"-1, 1", "0, -1", "2, 1", "0, 32768"})
    void rejectsAnInvalidRange(int lowest, int highest) {
        assertRejected(
                "versions of ProduceRequest must satisfy 0 <= lowest <= highest <= 32767, but were " + lowest + " and "
                        + highest,
                () -> KafkaServer.builder().versions(ProduceRequest.class, lowest, highest));
    }

    @Test
    void rejectsWhatTheRegistryLacks() {
        assertRejected(
                "versions of SaslHandshakeRequest must be within 0-1, but were 1-2",
                KafkaServer.builder().versions(SaslHandshakeRequest.class, 1, 2)::start);
        for (Class<?> type : List.of(String.class, ApiVersionsResponse.class)) {
            assertRejected(
                    "versions requires a request record in the server's registry, but got " + type.getName(),
                    KafkaServer.builder().versions(type, 0, 1)::start);
        }
    }

    private static void assertRejected(String message, Executable call) {
        assertEquals(message, assertThrows(IllegalArgumentException.class, call).getMessage());
    }

    private static List<String> ranges(ApiVersionsResponse response) {
        return response.apiKeys().stream()
                .map(api -> api.apiKey() + ": " + api.minVersion() + "-" + api.maxVersion())
                .toList();
    }
}
