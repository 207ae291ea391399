package dev.wirecord.netty;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.annotation.KafkaField;
import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.MessageType;
import dev.wirecord.codec.ApiVersionRange;
import dev.wirecord.codec.KafkaRequest;
import dev.wirecord.error.UnsupportedVersionException;
import dev.wirecord.kafka.InitProducerIdRequest;
import dev.wirecord.kafka.InitProducerIdResponse;
import dev.wirecord.net.KafkaConnection;
import dev.wirecord.net.KafkaProxy;
import dev.wirecord.net.KafkaServer;
import dev.wirecord.net.KafkaServerBuilder;
import dev.wirecord.net.MockBroker;
import dev.wirecord.net.filter.Filter;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

/** A draft is used only if a range names it, and a request without a version names what limits it. */
class VersionLimitsTest extends ServiceFixture {

    /** Version 2 is a draft. */
    @KafkaMessage(
            type = MessageType.REQUEST,
            apiKey = 1880,
            versions = "0-2",
            flexible = "0+",
            latestVersionUnstable = true)
    record PayRequest(
            @KafkaField(versions = "0") int till,
            @KafkaField(versions = "1+") long notBefore,
            @KafkaField(versions = "2+") int tip)
            implements KafkaRequest<PayResponse> {}

    @KafkaMessage(type = MessageType.RESPONSE, apiKey = 1880, versions = "0-2", flexible = "0+")
    record PayResponse(int version) {}

    @KafkaMessage(type = MessageType.REQUEST, apiKey = 1881, versions = "0-1", flexible = "0+")
    record ReceiptRequest() implements KafkaRequest<ReceiptResponse> {}

    @KafkaMessage(
            type = MessageType.RESPONSE,
            apiKey = 1881,
            versions = "0-1",
            flexible = "0+",
            latestVersionUnstable = true)
    record ReceiptResponse(int version) {}

    @KafkaMessage(
            type = MessageType.REQUEST,
            apiKey = 1882,
            versions = "0",
            flexible = "0+",
            latestVersionUnstable = true)
    record RefundRequest() implements KafkaRequest<RefundResponse> {}

    @KafkaMessage(type = MessageType.RESPONSE, apiKey = 1882, versions = "0", flexible = "0+")
    record RefundResponse(int version) {}

    private static final PayRequest PLAIN = new PayRequest(0, 0, 0);

    private static final Filter PAY = Filter.serve(
            PayRequest.class, (request, context) -> completedFuture(new PayResponse(context.apiVersion())));

    private static final Filter REFUND = Filter.serve(
            RefundRequest.class, (request, context) -> completedFuture(new RefundResponse(context.apiVersion())));

    private static Filter pay(int lowest, int highest) {
        return Filter.serve(
                PayRequest.class,
                lowest,
                highest,
                (request, context) -> completedFuture(new PayResponse(context.apiVersion())));
    }

    private String address(KafkaServerBuilder server) {
        return "127.0.0.1:" + start(server).getPort();
    }

    private String serve(Filter handler) {
        return address(KafkaServer.service().filter(handler));
    }

    private static <R> R call(String address, KafkaRequest<R> request) {
        try (KafkaConnection client = KafkaConnection.open(address)) {
            return client.send(request).join();
        }
    }

    private static <R> R call(String address, ApiVersionRange range, KafkaRequest<R> request) {
        try (KafkaConnection client =
                KafkaConnection.to(address).versions(List.of(range)).open()) {
            return client.send(request).join();
        }
    }

    private static Optional<Integer> highestAdvertised(String address, int apiKey) {
        try (KafkaConnection client = KafkaConnection.open(address)) {
            return client.versions().stream()
                    .filter(range -> range.apiKey() == apiKey)
                    .map(ApiVersionRange::highest)
                    .findFirst();
        }
    }

    private static void assertNotSent(String ending, Executable call) {
        Throwable cause = assertThrows(CompletionException.class, call).getCause();
        String message =
                assertInstanceOf(UnsupportedVersionException.class, cause).toString();

        assertTrue(message.endsWith(ending), message);
        assertFalse(message.contains("ignorable"), message);
    }

    private static void assertDisconnected(Executable call) {
        assertInstanceOf(
                IOException.class, assertThrows(CompletionException.class, call).getCause());
    }

    @Test
    void aHandlerDoesNotServeAnUnnamedDraft() {
        for (Host host : Host.values()) {
            String server = "127.0.0.1:" + start(host, List.of(PAY)).getPort();

            assertEquals(Optional.of(1), highestAdvertised(server, 1880));
            assertDisconnected(() -> call(server, new ApiVersionRange(1880, 0, 2), PLAIN));
        }
    }

    @Test
    void aClientDoesNotUseAnUnnamedDraft() {
        String server = serve(pay(0, 2));

        assertEquals(Optional.of(2), highestAdvertised(server, 1880));
        assertEquals(1, call(server, PLAIN).version());
        assertEquals(1, call(server, new ApiVersionRange(1880, 0, 9), PLAIN).version());
    }

    @Test
    void aDraftOfOnlyTheResponseIsADraft() {
        String named = serve(Filter.serve(
                ReceiptRequest.class,
                0,
                1,
                (request, context) -> completedFuture(new ReceiptResponse(context.apiVersion()))));
        String unnamed = serve(
                Filter.serve(ReceiptRequest.class, (request, context) -> completedFuture(new ReceiptResponse(0))));

        assertEquals(0, call(named, new ReceiptRequest()).version());
        assertEquals(Optional.of(0), highestAdvertised(unnamed, 1881));
    }

    @Test
    void aDraftThatBothPeersNameIsUsed() {
        ApiVersionRange all = new ApiVersionRange(1880, 0, 2);
        String byBuilder =
                address(KafkaServer.service().versions(PayRequest.class, 0, 2).filter(PAY));

        assertEquals(2, call(serve(pay(0, 2)), all, PLAIN).version());
        assertEquals(2, call(byBuilder, all, PLAIN).version());
        assertEquals(Optional.of(2), highestAdvertised(byBuilder, 1880));
    }

    @Test
    void aRuleServesADraftOnlyIfTheServerNamesIt() {
        Filter any = (request, context, next) -> next.send(request);
        ApiVersionRange all = new ApiVersionRange(1880, 0, 2);
        try (KafkaServer unnamed = KafkaServer.start();
                KafkaServer named = KafkaServer.builder()
                        .versions(PayRequest.class, 0, 2)
                        .filter(any)
                        .start()) {
            for (KafkaServer server : List.of(unnamed, named)) {
                server.on(PayRequest.class)
                        .answerWithContext((request, context) -> new PayResponse(context.apiVersion()));
            }

            assertEquals(Optional.of(1), highestAdvertised(unnamed.address(), 1880));
            assertDisconnected(() -> call(unnamed.address(), all, PLAIN));
            assertEquals(Optional.of(2), highestAdvertised(named.address(), 1880));
            assertEquals(2, call(named.address(), all, PLAIN).version());
        }
    }

    @Test
    void aProxyAdvertisesNoDraftThatItWouldDecode() {
        try (MockBroker server = MockBroker.builder().filter(pay(0, 2)).start();
                KafkaProxy plain = KafkaProxy.to(server.address());
                KafkaProxy filtering = KafkaProxy.builder(server.address())
                        .filter((request, context, next) -> next.send(request))
                        .start()) {
            assertEquals(Optional.of(2), highestAdvertised(plain.address(), 1880));
            assertEquals(Optional.of(1), highestAdvertised(filtering.address(), 1880));
            assertEquals(
                    2,
                    call(filtering.address(), new ApiVersionRange(1880, 0, 2), PLAIN)
                            .version());

            plain.on(PayRequest.class).change((request, response) -> response);
            assertEquals(Optional.of(1), highestAdvertised(plain.address(), 1880));
        }
    }

    @Test
    void anApiWithOnlyAnUnnamedDraftFailsAtStart() {
        assertEquals(
                "RefundRequest has only the draft version 0, which is not served unless a range names it. Release it by"
                        + " removing latestVersionUnstable or, if every client has the same draft, pass its lowest and"
                        + " highest version to Filter.serve",
                assertThrows(IllegalArgumentException.class, () -> serve(REFUND))
                        .getMessage());
        try (KafkaServer server = KafkaServer.start();
                MockBroker mock = MockBroker.builder().start()) {
            assertThrows(IllegalArgumentException.class, () -> server.on(RefundRequest.class));
            assertThrows(IllegalArgumentException.class, () -> mock.on(RefundRequest.class));
        }
    }

    @Test
    void theAdviceForAnApiWithOnlyADraftWorks() {
        String server = address(
                KafkaServer.service().versions(RefundRequest.class, 0, 0).filter(REFUND));

        assertNotSent(
                "add new ApiVersionRange(1882, 0, 0) to the option versions of this connection, which must list every API that it calls",
                () -> call(server, new RefundRequest()));
        assertEquals(
                0,
                call(server, new ApiVersionRange(1882, 0, 0), new RefundRequest())
                        .version());
    }

    @Test
    void aDraftOfKafkaIsNegotiated() {
        try (KafkaServer server = KafkaServer.start()) {
            server.on(InitProducerIdRequest.class)
                    .answerWithContext((request, context) -> InitProducerIdResponse.builder()
                            .producerId(context.apiVersion())
                            .build());

            // Kafka 4.4 marks version 6 with latestVersionUnstable.
            assertEquals(
                    6,
                    call(server.address(), InitProducerIdRequest.builder().build())
                            .producerId());
        }
    }

    @Test
    void namesAServerThatIsTooOld() {
        String server = serve(pay(0, 0));

        assertNotSent(
                "PayRequest v0: notBefore must be its default, 0, because only versions 1+ have that field. The request"
                        + " was not sent. It needs version 1, but the server at " + server
                        + " supports only 0. Upgrade the server",
                () -> call(server, new PayRequest(0, 5, 0)));
    }

    @Test
    void namesAServerThatHasDroppedTheVersion() {
        String server = serve(pay(1, 1));

        assertNotSent(
                "It needs version 0, but the server at " + server
                        + " supports only 1. Change the client to the fields of those versions",
                () -> call(server, new PayRequest(3, 0, 0)));
    }

    @Test
    void namesTheVersionsOfTheConnection() {
        assertNotSent(
                "It needs version 1, but the option versions of this connection allows only 0. Extend that range if the"
                        + " server supports the version",
                () -> call(serve(PAY), new ApiVersionRange(1880, 0, 0), new PayRequest(0, 5, 0)));
    }

    @Test
    void namesADraft() {
        assertNotSent(
                "It needs version 2, which is a draft. Release it by removing latestVersionUnstable or, if the server has"
                        + " the same draft and serves it, add new ApiVersionRange(1880, 0, 2) to the option versions of"
                        + " this connection, which must list every API that it calls",
                () -> call(serve(PAY), new PayRequest(0, 0, 1)));
    }

    @Test
    void saysIfNoVersionHasAllValues() {
        assertNotSent(
                "No version can carry all of its values together", () -> call(serve(PAY), new PayRequest(3, 5, 0)));
    }
}
