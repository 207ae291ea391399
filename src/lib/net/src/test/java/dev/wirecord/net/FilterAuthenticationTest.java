package dev.wirecord.net;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.wirecord.conversation.KafkaError;
import dev.wirecord.kafka.MetadataRequestBuilder;
import dev.wirecord.kafka.SaslAuthenticateRequest;
import dev.wirecord.kafka.SaslAuthenticateRequestBuilder;
import dev.wirecord.kafka.SaslAuthenticateResponseBuilder;
import dev.wirecord.kafka.SaslHandshakeRequestBuilder;
import dev.wirecord.net.filter.Filter;
import dev.wirecord.net.sasl.SaslUsers;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

/** A client pipelines a request behind its SASL authentication, and the filters complete on other threads. */
class FilterAuthenticationTest {
    private static final Filter PASS = (request, context, next) -> next.send(request);

    /** The API key and principal of each request that enters the filters. */
    private final List<String> seen = new CopyOnWriteArrayList<>();

    @Test
    void theRequestAfterAuthenticationHasThePrincipal() throws Exception {
        assertEquals(List.of(1, 2, 3), responses("secret", PASS));
        assertEquals(List.of("17 nobody", "36 nobody", "3 alice"), seen);
    }

    @Test
    void aWrongPasswordStopsTheNextRequest() throws Exception {
        assertEquals(List.of(1, 2), responses("wrong", PASS));
        assertEquals(List.of("17 nobody", "36 nobody"), seen);
    }

    @Test
    void aFilterCanFailAnAuthenticationThatHasSucceeded() throws Exception {
        Filter failing = Filter.of(
                SaslAuthenticateRequest.class,
                (request, context, next) -> next.apply(request)
                        .thenCompose(response -> context.reject(KafkaError.SASL_AUTHENTICATION_FAILED)));

        assertEquals(List.of(1, 2), responses("secret", failing));
        assertEquals(List.of("17 nobody", "36 nobody"), seen);
    }

    @Test
    void aFilterCannotAuthenticateAClientByResponding() throws Exception {
        Filter accepting = Filter.of(
                SaslAuthenticateRequest.class,
                (request, context, next) -> completedFuture(new SaslAuthenticateResponseBuilder().build()));

        responses("wrong", accepting);

        assertEquals(List.of("17 nobody", "36 nobody"), seen);
    }

    private List<Integer> responses(String password, Filter second) throws Exception {
        Filter slow = (request, context, next) -> {
            seen.add(request.apiKey() + " " + context.principal().orElse("nobody"));
            return later().thenCompose(done -> next.send(request))
                    .thenCompose(response -> later().thenApply(done -> response));
        };
        try (MockBroker kafka = MockBroker.builder()
                        .sasl(SaslUsers.of(Map.of("alice", "secret")))
                        .filter(slow)
                        .filter(second)
                        .start();
                RawClient client = new RawClient(kafka.address())) {
            client.add(1, new SaslHandshakeRequestBuilder().mechanism("PLAIN").build())
                    .add(
                            2,
                            new SaslAuthenticateRequestBuilder()
                                    .authBytes(StandardCharsets.UTF_8.encode("\0alice\0" + password))
                                    .build())
                    .add(12, new MetadataRequestBuilder().build())
                    .send()
                    .socket()
                    .shutdownOutput();
            return client.readUntilClosed();
        }
    }

    private static CompletableFuture<Void> later() {
        return CompletableFuture.runAsync(() -> {}, CompletableFuture.delayedExecutor(5, MILLISECONDS));
    }
}
