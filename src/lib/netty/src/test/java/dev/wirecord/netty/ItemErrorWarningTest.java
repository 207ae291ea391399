package dev.wirecord.netty;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.annotation.KafkaField;
import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.MessageType;
import dev.wirecord.codec.KafkaRequest;
import dev.wirecord.conversation.KafkaError;
import dev.wirecord.kafka.ProduceRequest;
import dev.wirecord.net.KafkaConnection;
import dev.wirecord.net.KafkaServer;
import dev.wirecord.net.filter.Filter;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Each test uses its own APIs, because a warning is logged only once in a JVM. */
class ItemErrorWarningTest {

    private static final KafkaError ERROR = KafkaError.POLICY_VIOLATION;

    record Failure(int index, KafkaError error) {}

    record Line(String sku, int quantity) {}

    record Keyed(@KafkaField(mapKey = true) String sku, KafkaError error) {}

    record PartlyKeyed(
            @KafkaField(mapKey = true) String sku,
            @KafkaField(mapKey = true) int shelf,
            KafkaError error) {}

    record Renamed(@KafkaField(mapKey = true) String article, KafkaError error) {}

    record Shop(String name, List<Line> lines) {}

    record KeyedShop(@KafkaField(mapKey = true) String name, List<Keyed> lines) {}

    record IndexedShop(@KafkaField(mapKey = true) String name, List<Failure> lines) {}

    record Outcome(KafkaError code) {}

    @KafkaMessage(type = MessageType.REQUEST, apiKey = 1807, versions = "0-1", flexible = "0+")
    record PayRequest(List<String> orders) implements KafkaRequest<PayResponse> {}

    @KafkaMessage(type = MessageType.RESPONSE, apiKey = 1807, versions = "0-1", flexible = "0+")
    record PayResponse(@KafkaField(versions = "1+") KafkaError error, List<Failure> failures) {}

    @KafkaMessage(type = MessageType.REQUEST, apiKey = 1808, versions = "0", flexible = "0+")
    record PartlyKeyedRequest(List<Line> lines) implements KafkaRequest<PartlyKeyedResponse> {}

    @KafkaMessage(type = MessageType.RESPONSE, apiKey = 1808, versions = "0", flexible = "0+")
    record PartlyKeyedResponse(List<PartlyKeyed> lines) {}

    @KafkaMessage(type = MessageType.REQUEST, apiKey = 1809, versions = "0", flexible = "0+")
    record RenamedRequest(List<Line> lines) implements KafkaRequest<RenamedResponse> {}

    @KafkaMessage(type = MessageType.RESPONSE, apiKey = 1809, versions = "0", flexible = "0+")
    record RenamedResponse(List<Renamed> lines) {}

    @KafkaMessage(type = MessageType.REQUEST, apiKey = 1810, versions = "0", flexible = "0+")
    record InnerIndexRequest(List<Shop> shops) implements KafkaRequest<InnerIndexResponse> {}

    @KafkaMessage(type = MessageType.RESPONSE, apiKey = 1810, versions = "0", flexible = "0+")
    record InnerIndexResponse(List<IndexedShop> shops) {}

    @KafkaMessage(type = MessageType.REQUEST, apiKey = 1811, versions = "0", flexible = "0+")
    record TaggedErrorRequest(List<Line> lines) implements KafkaRequest<TaggedErrorResponse> {}

    @KafkaMessage(type = MessageType.RESPONSE, apiKey = 1811, versions = "0", flexible = "0+")
    record TaggedErrorResponse(
            List<Failure> lines, @KafkaField(tag = 0) KafkaError error) {}

    @KafkaMessage(type = MessageType.REQUEST, apiKey = 1812, versions = "0", flexible = "0+")
    record TwoListsRequest(List<Line> added, List<Line> removed) implements KafkaRequest<TwoListsResponse> {}

    @KafkaMessage(type = MessageType.RESPONSE, apiKey = 1812, versions = "0", flexible = "0+")
    record TwoListsResponse(List<Keyed> lines) {}

    @KafkaMessage(type = MessageType.REQUEST, apiKey = 1813, versions = "0", flexible = "0+")
    record WrappedListRequest(Shop shop) implements KafkaRequest<WrappedListResponse> {}

    @KafkaMessage(type = MessageType.RESPONSE, apiKey = 1813, versions = "0", flexible = "0+")
    record WrappedListResponse(List<Keyed> lines) {}

    @KafkaMessage(type = MessageType.REQUEST, apiKey = 1814, versions = "0", flexible = "0+")
    record OnlyCodesRequest(List<Line> lines) implements KafkaRequest<OnlyCodesResponse> {}

    @KafkaMessage(type = MessageType.RESPONSE, apiKey = 1814, versions = "0", flexible = "0+")
    record OnlyCodesResponse(List<KafkaError> errors) {}

    @KafkaMessage(type = MessageType.REQUEST, apiKey = 1815, versions = "0", flexible = "0+")
    record TwoLevelsRequest(List<Shop> shops) implements KafkaRequest<TwoLevelsResponse> {}

    @KafkaMessage(type = MessageType.RESPONSE, apiKey = 1815, versions = "0", flexible = "0+")
    record TwoLevelsResponse(List<KeyedShop> shops) {}

    @KafkaMessage(type = MessageType.REQUEST, apiKey = 1816, versions = "0", flexible = "0+")
    record FromMapRequest(Map<String, Integer> lines) implements KafkaRequest<FromMapResponse> {}

    @KafkaMessage(type = MessageType.RESPONSE, apiKey = 1816, versions = "0", flexible = "0+")
    record FromMapResponse(List<Keyed> lines) {}

    @KafkaMessage(type = MessageType.REQUEST, apiKey = 1817, versions = "0", flexible = "0+")
    record ToMapRequest(List<String> skus) implements KafkaRequest<ToMapResponse> {}

    @KafkaMessage(type = MessageType.RESPONSE, apiKey = 1817, versions = "0", flexible = "0+")
    record ToMapResponse(Map<String, Outcome> outcomes) {}

    @KafkaMessage(type = MessageType.REQUEST, apiKey = 1818, versions = "0", flexible = "0+")
    record NestedErrorRequest(List<Line> lines) implements KafkaRequest<NestedErrorResponse> {}

    @KafkaMessage(type = MessageType.RESPONSE, apiKey = 1818, versions = "0", flexible = "0+")
    record NestedErrorResponse(Outcome outcome, List<Failure> lines) {}

    @KafkaMessage(type = MessageType.REQUEST, apiKey = 1819, versions = "0", flexible = "0+")
    record PerConnectionRequest(List<Line> lines) implements KafkaRequest<PerConnectionResponse> {}

    @KafkaMessage(type = MessageType.RESPONSE, apiKey = 1819, versions = "0", flexible = "0+")
    record PerConnectionResponse(List<Failure> lines) {}

    record MessageFirst(
            String message, @KafkaField(mapKey = true) int quantity, KafkaError error) {}

    @KafkaMessage(type = MessageType.REQUEST, apiKey = 1836, versions = "0", flexible = "0+")
    record ByPositionRequest(List<Line> lines) implements KafkaRequest<ByPositionResponse> {}

    @KafkaMessage(type = MessageType.RESPONSE, apiKey = 1836, versions = "0", flexible = "0+")
    record ByPositionResponse(List<MessageFirst> lines) {}

    @RegisterExtension
    final CapturedWarnings warnings = new CapturedWarnings("dev.wirecord.net.filter.ItemErrorWarning");

    @Test
    void warnsOnceUnlessTheHighestVersionHasATopLevelError() {
        assertEquals(new PayResponse(ERROR, List.of()), rejectPayment(1));
        assertEquals(List.of(), warnings.messages());

        for (int i = 0; i < 2; i++) {
            assertEquals(
                    new PayResponse(KafkaError.NONE, List.of(new Failure(0, ERROR), new Failure(0, ERROR))),
                    rejectPayment(0));
        }
        assertEquals(
                List.of("PayResponse v0 has error codes only in its items. After a rejection, an exception or a"
                        + " timeout, the server derives the items from the request, and they can be wrong or missing."
                        + " Add an untagged KafkaError field at the top level of the response, in a new version if the"
                        + " API is released. Its maps and lists of records are then empty after a failure, which"
                        + " unchanged client code takes for success. Clients must check that field first, and still"
                        + " check the items. To avoid a new version, put @KafkaField(mapKey = true) on the fields that"
                        + " identify an item instead. Each must have the name and type of a field of the request's"
                        + " element, or be the item's first field and have the element's type."),
                warnings.messages());
    }

    @ParameterizedTest
    @ValueSource(
            classes = {PartlyKeyedRequest.class, RenamedRequest.class, InnerIndexRequest.class, TaggedErrorRequest.class
            })
    <Q extends KafkaRequest<R>, R> void advisesMapKeyIfTheRequestHasOneList(Class<Q> type) {
        KafkaServer.service().filter(rejecting(type)).start().close();

        assertOneWarning("put @KafkaField(mapKey = true)");
    }

    @ParameterizedTest
    @ValueSource(classes = {TwoListsRequest.class, WrappedListRequest.class, OnlyCodesRequest.class})
    <Q extends KafkaRequest<R>, R> void advisesATopLevelErrorIfKeysCannotHelp(Class<Q> type) {
        KafkaServer.service().filter(rejecting(type)).start().close();

        assertOneWarning("Add an untagged KafkaError");
        assertTrue(warnings.messages().get(0).endsWith("still check the items."));
    }

    @Test
    void namesAFieldThatIsMatchedByPosition() {
        KafkaServer.service().filter(rejecting(ByPositionRequest.class)).start().close();

        assertOneWarning("The field lines.message gets the first value of the request's element, by position.");
        assertOneWarning("give the field the name that it has in the request's element");
    }

    @ParameterizedTest
    @ValueSource(
            classes = {
                TwoLevelsRequest.class,
                FromMapRequest.class,
                ToMapRequest.class,
                NestedErrorRequest.class,
                ProduceRequest.class
            })
    <Q extends KafkaRequest<R>, R> void isSilentForReliableResponsesAndKafkasApis(Class<Q> type) {
        KafkaServer.service().filter(rejecting(type)).start().close();

        assertEquals(List.of(), warnings.messages());
    }

    @Test
    void warnsAboutAHandlerThatIsCreatedForEachConnection() {
        Filter handler = Filter.perConnection(connection -> rejecting(PerConnectionRequest.class));
        try (KafkaServer server = KafkaServer.service().filter(handler).start()) {
            KafkaConnection.open(server.address()).close();
            KafkaConnection.open(server.address()).close();
        }

        assertOneWarning("PerConnectionResponse v0");
    }

    private void assertOneWarning(String text) {
        List<String> messages = warnings.messages();
        assertEquals(1, messages.size(), messages::toString);
        assertTrue(messages.get(0).contains(text), messages.get(0));
    }

    private static <Q extends KafkaRequest<R>, R> Filter rejecting(Class<Q> type) {
        return Filter.serve(type, (request, context) -> context.reject(ERROR));
    }

    private static PayResponse rejectPayment(int highestVersion) {
        Filter handler = Filter.serve(PayRequest.class, 0, highestVersion, (request, context) -> context.reject(ERROR));
        try (KafkaServer server = KafkaServer.service().filter(handler).start();
                KafkaConnection client = KafkaConnection.open(server.address())) {
            return client.send(new PayRequest(List.of("a", "b"))).join();
        }
    }
}
