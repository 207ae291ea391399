package dev.wirecord.netty;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.annotation.KafkaCode;
import dev.wirecord.annotation.KafkaEnum;
import dev.wirecord.annotation.KafkaField;
import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.MessageType;
import dev.wirecord.codec.KafkaRequest;
import dev.wirecord.conversation.KafkaError;
import dev.wirecord.net.KafkaConnection;
import dev.wirecord.net.KafkaServer;
import dev.wirecord.net.filter.Filter;
import dev.wirecord.type.OpenEnum;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A server warns at start about exactly those responses for which a rejection closes the connection. Each test uses its own
 * APIs, because a warning is logged only once in a JVM.
 */
class MissingErrorFieldTest {

    /** Has Kafka's codes, but is not a {@link KafkaError}. */
    @KafkaEnum(type = short.class)
    enum LeaseError {
        @KafkaCode(0)
        NONE,
        @KafkaCode(44)
        POLICY_VIOLATION,
        @KafkaCode(1000)
        LEASE_HELD
    }

    record Problem(KafkaError error) {}

    sealed interface Outcome {
        @KafkaCode(0)
        record Granted(long id) implements Outcome {}

        @KafkaCode(1)
        record Failed(KafkaError error) implements Outcome {}
    }

    @KafkaMessage(type = MessageType.REQUEST, apiKey = 1850, versions = "0", flexible = "0+")
    record PlainRequest() implements KafkaRequest<PlainResponse> {}

    @KafkaMessage(type = MessageType.RESPONSE, apiKey = 1850, versions = "0", flexible = "0+")
    record PlainResponse(int available) {}

    @KafkaMessage(type = MessageType.REQUEST, apiKey = 1851, versions = "0", flexible = "0+")
    record EmptyRequest() implements KafkaRequest<EmptyResponse> {}

    @KafkaMessage(type = MessageType.RESPONSE, apiKey = 1851, versions = "0", flexible = "0+")
    record EmptyResponse() {}

    @KafkaMessage(type = MessageType.REQUEST, apiKey = 1852, versions = "0", flexible = "0+")
    record OwnEnumRequest() implements KafkaRequest<OwnEnumResponse> {}

    @KafkaMessage(type = MessageType.RESPONSE, apiKey = 1852, versions = "0", flexible = "0+")
    record OwnEnumResponse(LeaseError errorCode) {}

    @KafkaMessage(type = MessageType.REQUEST, apiKey = 1853, versions = "0", flexible = "0+")
    record OpenOwnEnumRequest() implements KafkaRequest<OpenOwnEnumResponse> {}

    @KafkaMessage(type = MessageType.RESPONSE, apiKey = 1853, versions = "0", flexible = "0+")
    record OpenOwnEnumResponse(OpenEnum<LeaseError> errorCode) {}

    @KafkaMessage(type = MessageType.REQUEST, apiKey = 1854, versions = "0", flexible = "0+")
    record TaggedRequest() implements KafkaRequest<TaggedResponse> {}

    @KafkaMessage(type = MessageType.RESPONSE, apiKey = 1854, versions = "0", flexible = "0+")
    record TaggedResponse(@KafkaField(tag = 0) KafkaError error) {}

    @KafkaMessage(type = MessageType.REQUEST, apiKey = 1855, versions = "0", flexible = "0+")
    record TaggedRecordRequest() implements KafkaRequest<TaggedRecordResponse> {}

    @KafkaMessage(type = MessageType.RESPONSE, apiKey = 1855, versions = "0", flexible = "0+")
    record TaggedRecordResponse(@KafkaField(tag = 0) Problem problem) {}

    @KafkaMessage(type = MessageType.REQUEST, apiKey = 1856, versions = "0", flexible = "0+")
    record OtherShortRequest() implements KafkaRequest<OtherShortResponse> {}

    @KafkaMessage(type = MessageType.RESPONSE, apiKey = 1856, versions = "0", flexible = "0+")
    record OtherShortResponse(short status) {}

    @KafkaMessage(type = MessageType.REQUEST, apiKey = 1857, versions = "0", flexible = "0+")
    record IntCodeRequest() implements KafkaRequest<IntCodeResponse> {}

    @KafkaMessage(type = MessageType.RESPONSE, apiKey = 1857, versions = "0", flexible = "0+")
    record IntCodeResponse(int errorCode) {}

    @KafkaMessage(type = MessageType.REQUEST, apiKey = 1858, versions = "0", flexible = "0+")
    record SealedRequest() implements KafkaRequest<SealedResponse> {}

    @KafkaMessage(type = MessageType.RESPONSE, apiKey = 1858, versions = "0", flexible = "0+")
    record SealedResponse(Outcome outcome) {}

    @KafkaMessage(type = MessageType.REQUEST, apiKey = 1859, versions = "0", flexible = "0+")
    record OptionalShortRequest() implements KafkaRequest<OptionalShortResponse> {}

    @KafkaMessage(type = MessageType.RESPONSE, apiKey = 1859, versions = "0", flexible = "0+")
    record OptionalShortResponse(Optional<Short> errorCode) {}

    @KafkaMessage(type = MessageType.REQUEST, apiKey = 1860, versions = "0", flexible = "0+")
    record ShortListRequest() implements KafkaRequest<ShortListResponse> {}

    @KafkaMessage(type = MessageType.RESPONSE, apiKey = 1860, versions = "0", flexible = "0+")
    record ShortListResponse(List<Short> errorCode) {}

    @KafkaMessage(type = MessageType.REQUEST, apiKey = 1861, versions = "0", flexible = "0+")
    record MapKeyRequest() implements KafkaRequest<MapKeyResponse> {}

    @KafkaMessage(type = MessageType.RESPONSE, apiKey = 1861, versions = "0", flexible = "0+")
    record MapKeyResponse(Map<KafkaError, Integer> counts) {}

    @KafkaMessage(type = MessageType.REQUEST, apiKey = 1862, versions = "0", flexible = "0+")
    record TopLevelRequest() implements KafkaRequest<TopLevelResponse> {}

    @KafkaMessage(type = MessageType.RESPONSE, apiKey = 1862, versions = "0", flexible = "0+")
    record TopLevelResponse(KafkaError status) {}

    @KafkaMessage(type = MessageType.REQUEST, apiKey = 1863, versions = "0", flexible = "0+")
    record OpenRequest() implements KafkaRequest<OpenResponse> {}

    @KafkaMessage(type = MessageType.RESPONSE, apiKey = 1863, versions = "0", flexible = "0+")
    record OpenResponse(OpenEnum<KafkaError> error) {}

    @KafkaMessage(type = MessageType.REQUEST, apiKey = 1864, versions = "0", flexible = "0+")
    record ShortCodeRequest() implements KafkaRequest<ShortCodeResponse> {}

    @KafkaMessage(type = MessageType.RESPONSE, apiKey = 1864, versions = "0", flexible = "0+")
    record ShortCodeResponse(short leaseErrorCode) {}

    @KafkaMessage(type = MessageType.REQUEST, apiKey = 1865, versions = "0", flexible = "0+")
    record NestedRequest() implements KafkaRequest<NestedResponse> {}

    @KafkaMessage(type = MessageType.RESPONSE, apiKey = 1865, versions = "0", flexible = "0+")
    record NestedResponse(Problem problem) {}

    @KafkaMessage(type = MessageType.REQUEST, apiKey = 1866, versions = "0", flexible = "0+")
    record OptionalRecordRequest() implements KafkaRequest<OptionalRecordResponse> {}

    @KafkaMessage(type = MessageType.RESPONSE, apiKey = 1866, versions = "0", flexible = "0+")
    record OptionalRecordResponse(Optional<Problem> problem) {}

    @KafkaMessage(type = MessageType.REQUEST, apiKey = 1867, versions = "0", flexible = "0+")
    record OptionalErrorRequest() implements KafkaRequest<OptionalErrorResponse> {}

    @KafkaMessage(type = MessageType.RESPONSE, apiKey = 1867, versions = "0", flexible = "0+")
    record OptionalErrorResponse(Optional<KafkaError> error) {}

    @KafkaMessage(type = MessageType.REQUEST, apiKey = 1868, versions = "0", flexible = "0+")
    record ListedRequest() implements KafkaRequest<ListedResponse> {}

    @KafkaMessage(type = MessageType.RESPONSE, apiKey = 1868, versions = "0", flexible = "0+")
    record ListedResponse(List<KafkaError> errors) {}

    @KafkaMessage(type = MessageType.REQUEST, apiKey = 1849, versions = "0-1", flexible = "0+")
    record LeaseRequest() implements KafkaRequest<LeaseResponse> {}

    @KafkaMessage(type = MessageType.RESPONSE, apiKey = 1849, versions = "0-1", flexible = "0+")
    record LeaseResponse(
            LeaseError errorCode,
            @KafkaField(versions = "1+") KafkaError error) {}

    @RegisterExtension
    final CapturedWarnings warnings = new CapturedWarnings("dev.wirecord.net.filter.ItemErrorWarning");

    @ParameterizedTest
    @ValueSource(
            classes = {
                PlainRequest.class,
                EmptyRequest.class,
                OwnEnumRequest.class,
                OpenOwnEnumRequest.class,
                TaggedRequest.class,
                TaggedRecordRequest.class,
                OtherShortRequest.class,
                IntCodeRequest.class,
                SealedRequest.class,
                OptionalShortRequest.class,
                ShortListRequest.class,
                MapKeyRequest.class
            })
    <Q extends KafkaRequest<R>, R> void warnsAtStartIfNoFieldCanCarryTheError(Class<Q> type) {
        KafkaServer.service().filter(rejecting(type)).start().close();

        assertEquals(1, warnings.messages().size());
        assertTrue(warnings.messages().get(0).contains(" v0 has no field that can carry the server's errors"));
        assertInstanceOf(
                IOException.class,
                assertThrows(CompletionException.class, () -> call(type)).getCause());
    }

    @ParameterizedTest
    @ValueSource(
            classes = {
                TopLevelRequest.class,
                OpenRequest.class,
                ShortCodeRequest.class,
                NestedRequest.class,
                OptionalRecordRequest.class,
                OptionalErrorRequest.class,
                ListedRequest.class
            })
    <Q extends KafkaRequest<R>, R> void isSilentIfTheClientGetsTheError(Class<Q> type) throws Exception {
        String response = call(type).toString();

        // POLICY_VIOLATION has the code 44.
        assertTrue(response.contains("POLICY_VIOLATION") || response.contains("=44"), response);
        assertEquals(List.of(), warnings.messages());
    }

    @Test
    void aNewVersionWithAnErrorFieldFollowsTheAdvice() throws Exception {
        assertEquals(new LeaseResponse(LeaseError.NONE, KafkaError.POLICY_VIOLATION), call(LeaseRequest.class));
        assertEquals(List.of(), warnings.messages());

        Filter released = Filter.serve(
                LeaseRequest.class, 0, 0, (request, context) -> context.reject(KafkaError.POLICY_VIOLATION));
        KafkaServer.service().filter(released).start().close();
        assertEquals(
                List.of("LeaseResponse v0 has no field that can carry the server's errors, which never go into a tagged"
                        + " field or into an enum other than KafkaError. A rejection, an exception or a timeout therefore"
                        + " closes the connection, which also fails its other in-flight requests. Add an untagged"
                        + " KafkaError field at the top level of the response, in a new version if the API is released."
                        + " Clients must check that field first, because the other fields have their defaults after a"
                        + " failure."),
                warnings.messages());
    }

    private static <Q extends KafkaRequest<R>, R> Filter rejecting(Class<Q> type) {
        return Filter.serve(type, (request, context) -> context.reject(KafkaError.POLICY_VIOLATION));
    }

    private static <Q extends KafkaRequest<R>, R> R call(Class<Q> type) throws ReflectiveOperationException {
        try (KafkaServer server = KafkaServer.service().filter(rejecting(type)).start();
                KafkaConnection client = KafkaConnection.open(server.address())) {
            return client.send(type.getDeclaredConstructor().newInstance()).join();
        }
    }
}
