package dev.wirecord.netty;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.wirecord.annotation.KafkaField;
import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.MessageType;
import dev.wirecord.codec.KafkaRequest;
import dev.wirecord.conversation.KafkaError;
import dev.wirecord.error.UnsupportedVersionException;
import dev.wirecord.kafka.FindCoordinatorRequest;
import dev.wirecord.kafka.FindCoordinatorRequestBuilder;
import dev.wirecord.net.KafkaConnection;
import dev.wirecord.net.KafkaServer;
import dev.wirecord.net.filter.Filter;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** A request needs an older version than the highest common one. */
class DowngradeTest {

    @KafkaMessage(type = MessageType.REQUEST, apiKey = 1820, versions = "0-2", flexible = "0+")
    record EndedEarlyRequest(
            @KafkaField(versions = "0-1", ignorable = true) String till) implements KafkaRequest<EndedEarlyResponse> {}

    @KafkaMessage(type = MessageType.RESPONSE, apiKey = 1820, versions = "0-2", flexible = "0+")
    record EndedEarlyResponse(
            KafkaError error,
            int available,
            @KafkaField(versions = "2+", ignorable = true) int reserved) {}

    @Test
    void anIgnorableResponseFieldReadsAsItsDefault() {
        Filter handler = Filter.serve(
                EndedEarlyRequest.class,
                (request, context) -> completedFuture(new EndedEarlyResponse(KafkaError.NONE, 12, 7)));

        assertEquals(0, call(handler, new EndedEarlyRequest("front")).reserved());
        assertEquals(0, call(handler, new EndedEarlyRequest("back")).reserved());
        assertEquals(7, call(handler, new EndedEarlyRequest("")).reserved());
    }

    @KafkaMessage(type = MessageType.REQUEST, apiKey = 1821, versions = "0-2", flexible = "0+")
    record EndedLastRequest(
            @KafkaField(versions = "0-1", ignorable = true) String till) implements KafkaRequest<EndedLastResponse> {}

    @KafkaMessage(type = MessageType.RESPONSE, apiKey = 1821, versions = "0-2", flexible = "0+")
    record EndedLastResponse(
            KafkaError error,
            int available,
            @KafkaField(versions = "2+", ignorable = true) int reserved) {}

    /** Follows the steps of chapter 3, with each combination of programs that runs during their deployment. */
    @Test
    void theGuidesOrderLosesNothing() {
        EndedLastResponse complete = new EndedLastResponse(KafkaError.NONE, 12, 7);
        Filter reading = Filter.serve(
                EndedLastRequest.class,
                0,
                1,
                (request, context) -> request.till().isEmpty()
                        ? context.reject(KafkaError.INVALID_REQUEST)
                        : completedFuture(complete));
        Filter ignoring = Filter.serve(EndedLastRequest.class, 0, 1, (request, context) -> completedFuture(complete));
        Filter ended = Filter.serve(EndedLastRequest.class, (request, context) -> completedFuture(complete));
        EndedLastRequest withTill = new EndedLastRequest("front");
        EndedLastRequest withoutTill = new EndedLastRequest("");

        // Step 1: servers ignore the field. Until all do, clients must set it.
        assertEquals(KafkaError.INVALID_REQUEST, Calls.errorOf(() -> call(reading, withoutTill)));
        assertEquals(12, call(reading, withTill).available());
        assertEquals(12, call(ignoring, withTill).available());
        // Step 2: clients stop setting it.
        assertEquals(12, call(ignoring, withoutTill).available());
        // Step 3: version 2 ends it.
        assertEquals(complete, call(ended, withoutTill));
    }

    record Query(@KafkaField(nullable = "0") @Nullable String note) {}

    record Count(
            @KafkaField(versions = "1+", ignorable = false) int reserved) {}

    @KafkaMessage(type = MessageType.REQUEST, apiKey = 1822, versions = "0-1", flexible = "0+")
    record NullNoteRequest(List<Query> queries) implements KafkaRequest<NullNoteResponse> {}

    @KafkaMessage(type = MessageType.RESPONSE, apiKey = 1822, versions = "0-1", flexible = "0+")
    record NullNoteResponse(List<Count> counts) {}

    @Test
    void isNotSentIfTheResponseCannotCarryAFieldThatIsNotIgnorable() {
        AtomicInteger runs = new AtomicInteger();
        Filter handler = Filter.serveBlocking(
                NullNoteRequest.class,
                (request, context) -> new NullNoteResponse(List.of(new Count(runs.incrementAndGet()))));

        CompletionException failure = assertThrows(
                CompletionException.class, () -> call(handler, new NullNoteRequest(List.of(new Query(null)))));

        assertEquals(
                "NullNoteRequest was not sent. It needs version 0 for null in queries.note, but the response in that"
                        + " version cannot carry these fields, which are not ignorable: counts.reserved. Once no server reads"
                        + " that request value, stop setting it. Only if clients act correctly without those fields, declare"
                        + " them with ignorable = true.",
                assertInstanceOf(UnsupportedVersionException.class, failure.getCause())
                        .getMessage());
        assertEquals(
                List.of(new Count(1)),
                call(handler, new NullNoteRequest(List.of(new Query("note")))).counts());
    }

    @Test
    void isSentToAServerThatHasOnlyTheOlderVersion() {
        NullNoteResponse response = new NullNoteResponse(List.of(new Count(0)));
        Filter old = Filter.serve(NullNoteRequest.class, 0, 0, (request, context) -> completedFuture(response));

        assertEquals(response, call(old, new NullNoteRequest(List.of(new Query(null)))));
    }

    @KafkaMessage(type = MessageType.REQUEST, apiKey = 1823, versions = "0-1", flexible = "0+")
    record LosslessRequest(
            @KafkaField(versions = "0", ignorable = true) String till) implements KafkaRequest<LosslessResponse> {}

    @KafkaMessage(type = MessageType.RESPONSE, apiKey = 1823, versions = "0-1", flexible = "0+")
    record LosslessResponse(int version) {}

    @Test
    void isSentIfTheResponseLosesNoField() {
        Filter handler = Filter.serve(
                LosslessRequest.class,
                (request, context) -> completedFuture(new LosslessResponse(context.apiVersion())));

        assertEquals(0, call(handler, new LosslessRequest("front")).version());
    }

    @Test
    void isSentForKafkasApis() {
        Filter handler = Filter.serve(
                FindCoordinatorRequest.class, (request, context) -> context.reject(KafkaError.NOT_COORDINATOR));

        // Only versions 0 to 3 have a single key, and a top-level error code.
        assertEquals(
                KafkaError.NOT_COORDINATOR.code(),
                call(handler, new FindCoordinatorRequestBuilder().key("group").build())
                        .errorCode());
    }

    private static <R> R call(Filter handler, KafkaRequest<R> request) {
        try (KafkaServer server = KafkaServer.service().filter(handler).start();
                KafkaConnection client = KafkaConnection.open(server.address())) {
            return client.send(request).join();
        }
    }
}
