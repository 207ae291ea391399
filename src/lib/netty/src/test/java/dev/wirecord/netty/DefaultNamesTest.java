package dev.wirecord.netty;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.TimeUnit.MINUTES;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.wirecord.annotation.EntityType;
import dev.wirecord.annotation.KafkaField;
import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.MessageType;
import dev.wirecord.codec.ApiVersionRange;
import dev.wirecord.codec.KafkaRequest;
import dev.wirecord.conversation.CallFailedException;
import dev.wirecord.conversation.KafkaError;
import dev.wirecord.net.KafkaConnection;
import dev.wirecord.net.KafkaServer;
import dev.wirecord.net.filter.Filter;
import java.util.List;
import java.util.concurrent.ExecutionException;
import org.junit.jupiter.api.Test;

/** Tests policies and renaming with names that a request omits, because they are the defaults of their fields. */
class DefaultNamesTest {

    @KafkaMessage(type = MessageType.REQUEST, apiKey = 1790, versions = "0-1", flexible = "0+")
    record SweepRequest(
            @KafkaField(entityType = EntityType.TOPIC_NAME, tag = 0, tagged = "0+", defaultValue = "orders")
            String topic,

            @KafkaField(entityType = EntityType.GROUP_ID, versions = "1+", defaultValue = "billing")
            String group,

            List<Step> steps,
            @KafkaField(tag = 1, tagged = "0+") Step last)
            implements KafkaRequest<SweepResponse> {}

    record Step(
            @KafkaField(entityType = EntityType.TOPIC_NAME, tag = 0, tagged = "0+", defaultValue = "audit")
            String topic) {}

    @KafkaMessage(type = MessageType.RESPONSE, apiKey = 1790, versions = "0-1", flexible = "0+")
    record SweepResponse(String handled) {}

    private static final Step AUDIT = new Step("audit");
    private static final Step NEWS = new Step("news");
    private static final SweepRequest DEFAULTS = new SweepRequest("orders", "billing", List.of(AUDIT, NEWS), AUDIT);

    @Test
    void aPolicyGetsEachOmittedDefault() throws Exception {
        assertFails(KafkaError.TOPIC_AUTHORIZATION_FAILED, denying("orders"), DEFAULTS, 1);
        assertFails(KafkaError.TOPIC_AUTHORIZATION_FAILED, denying("billing"), DEFAULTS, 0);
        assertFails(
                KafkaError.TOPIC_AUTHORIZATION_FAILED,
                denying("audit"),
                new SweepRequest("a", "b", List.of(NEWS, AUDIT), NEWS),
                1);
        assertFails(
                KafkaError.TOPIC_AUTHORIZATION_FAILED,
                denying("audit"),
                new SweepRequest("a", "b", List.of(), AUDIT),
                1);
    }

    @Test
    void aPolicyDoesNotGetADefaultThatTheRequestReplaces() throws Exception {
        SweepRequest request = new SweepRequest("a", "b", List.of(NEWS), NEWS);

        for (String name : List.of("orders", "billing", "audit")) {
            assertEquals(request.toString(), call(denying(name), request, 1));
        }
        assertEquals(DEFAULTS.toString(), call(denying("secret"), DEFAULTS, 0));
    }

    @Test
    void renameWritesTheNewNameOfAnOmittedTaggedField() throws Exception {
        Filter prefix = (request, context, next) -> next.send(request.rename((type, name) -> "acme." + name));
        Step audit = new Step("acme.audit");

        assertEquals(
                new SweepRequest("acme.orders", "acme.billing", List.of(audit, new Step("acme.news")), audit)
                        .toString(),
                call(prefix, DEFAULTS, 1));
        // Version 0 has no field for the group's new name.
        assertFails(KafkaError.POLICY_VIOLATION, prefix, DEFAULTS, 0);
    }

    @Test
    void renameMapsANameOnceIfItsNewNameIsTheDefault() throws Exception {
        Filter swap = (request, context, next) -> next.send(request.rename((type, name) -> switch (name) {
            case "news" -> "audit";
            case "audit" -> "news";
            default -> name;
        }));

        assertEquals(
                new SweepRequest("orders", "billing", List.of(NEWS, AUDIT), NEWS).toString(), call(swap, DEFAULTS, 0));
    }

    private static Filter denying(String denied) {
        return Filter.authorize(
                (type, name, context) -> name.equals(denied) ? KafkaError.TOPIC_AUTHORIZATION_FAILED : KafkaError.NONE);
    }

    private static void assertFails(KafkaError error, Filter guard, SweepRequest request, int version) {
        ExecutionException failure = assertThrows(ExecutionException.class, () -> call(guard, request, version));
        assertEquals(
                error,
                assertInstanceOf(CallFailedException.class, failure.getCause()).error());
    }

    /** Returns the text of the request that the handler has got. */
    private static String call(Filter guard, SweepRequest request, int version) throws Exception {
        try (KafkaServer server = KafkaServer.service()
                        .filter(guard)
                        .filter(Filter.serve(
                                SweepRequest.class,
                                (handled, context) -> completedFuture(new SweepResponse(handled.toString()))))
                        .start();
                KafkaConnection client = KafkaConnection.to(server.address())
                        .versions(List.of(new ApiVersionRange(1790, version, version)))
                        .open()) {
            return client.send(request).get(1, MINUTES).handled();
        }
    }
}
