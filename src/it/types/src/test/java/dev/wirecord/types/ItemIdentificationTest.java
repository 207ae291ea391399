package dev.wirecord.types;

import static dev.wirecord.rejection.ItemIdentification.AMBIGUOUS;
import static dev.wirecord.rejection.ItemIdentification.FIELD_BY_POSITION;
import static dev.wirecord.rejection.ItemIdentification.RELIABLE;
import static dev.wirecord.types.Codecs.codec;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.wirecord.annotation.KafkaField;
import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.MessageType;
import dev.wirecord.codec.MessageCodec;
import dev.wirecord.conversation.ErrorResponses;
import dev.wirecord.conversation.KafkaError;
import dev.wirecord.plan.MessagePlan;
import dev.wirecord.rejection.ItemIdentification;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Compares the analysis of keyed items with the error responses that they get. */
class ItemIdentificationTest {

    private static final KafkaError ERROR = KafkaError.POLICY_VIOLATION;
    private static final List<Login> LOGINS = List.of(new Login("secret", "ann"));

    record Login(String token, String user) {}

    record Result(String message, @KafkaField(mapKey = true) String user, KafkaError error) {}

    @KafkaMessage(type = MessageType.REQUEST, apiKey = 1830, versions = "0", flexible = "0+")
    record SignInRequest(List<Login> logins) {}

    @KafkaMessage(type = MessageType.RESPONSE, apiKey = 1830, versions = "0", flexible = "0+")
    record SignInResponse(List<Result> results) {}

    @Test
    void aFirstFieldThatIsNoKeyIsMatchedByPosition() {
        var request = new SignInRequest(LOGINS);

        assertEquals(new SignInResponse(List.of(new Result("secret", "ann", ERROR))), reject(request));
        assertAnalysis(request, FIELD_BY_POSITION, "results.message");
    }

    record Status(String message, KafkaError code) {}

    record WithStatus(@KafkaField(mapKey = true) String user, Status status) {}

    @KafkaMessage(type = MessageType.REQUEST, apiKey = 1831, versions = "0", flexible = "0+")
    record RenewRequest(List<Login> logins) {}

    @KafkaMessage(type = MessageType.RESPONSE, apiKey = 1831, versions = "0", flexible = "0+")
    record RenewResponse(List<WithStatus> results) {}

    @Test
    void aFieldBeforeANestedErrorIsMatchedByPosition() {
        var request = new RenewRequest(LOGINS);

        assertEquals(new RenewResponse(List.of(new WithStatus("ann", new Status("secret", ERROR)))), reject(request));
        assertAnalysis(request, FIELD_BY_POSITION, "results.status.message");
    }

    record ByName(String token, @KafkaField(mapKey = true) String user, KafkaError error) {}

    record OtherType(
            long sessionId, @KafkaField(mapKey = true) String user, KafkaError error) {}

    record Outcome(KafkaError code, String message) {}

    record AfterError(@KafkaField(mapKey = true) String user, Outcome outcome) {}

    record OwnError(@KafkaField(mapKey = true) String user, KafkaError error, Status status) {}

    @KafkaMessage(type = MessageType.REQUEST, apiKey = 1832, versions = "0", flexible = "0+")
    record VerifyRequest(List<Login> logins) {}

    @KafkaMessage(type = MessageType.RESPONSE, apiKey = 1832, versions = "0", flexible = "0+")
    record VerifyResponse(
            List<ByName> byName, List<OtherType> otherType, List<AfterError> afterError, List<OwnError> ownError) {}

    @Test
    void fieldsThatMatchByNameOrKeepTheirDefaultsAreReliable() {
        var request = new VerifyRequest(LOGINS);

        assertEquals(
                new VerifyResponse(
                        List.of(new ByName("secret", "ann", ERROR)),
                        List.of(new OtherType(0, "ann", ERROR)),
                        List.of(new AfterError("ann", new Outcome(ERROR, ""))),
                        List.of(new OwnError("ann", ERROR, new Status("", KafkaError.NONE)))),
                reject(request));
        assertAnalysis(request, RELIABLE);
    }

    record Keyed(@KafkaField(mapKey = true) String user, KafkaError error) {}

    @KafkaMessage(type = MessageType.REQUEST, apiKey = 1833, versions = "0", flexible = "0+")
    record SignOutRequest(Map<String, String> headers, List<Login> logins) {}

    @KafkaMessage(type = MessageType.RESPONSE, apiKey = 1833, versions = "0", flexible = "0+")
    record SignOutResponse(List<Keyed> logins) {}

    @Test
    void theListWithTheSameNameIsReliableBesideAMap() {
        var request = new SignOutRequest(Map.of("trace", "7"), LOGINS);

        assertEquals(new SignOutResponse(List.of(new Keyed("ann", ERROR))), reject(request));
        assertAnalysis(request, RELIABLE);
    }

    @KafkaMessage(type = MessageType.REQUEST, apiKey = 1834, versions = "0", flexible = "0+")
    record LockRequest(Map<String, String> headers, List<Login> logins) {}

    @KafkaMessage(type = MessageType.RESPONSE, apiKey = 1834, versions = "0", flexible = "0+")
    record LockResponse(List<Keyed> results) {}

    @Test
    void aListWithAnotherNameIsAmbiguousBesideAMap() {
        var request = new LockRequest(Map.of("trace", "7"), LOGINS);

        assertEquals(new LockResponse(List.of(new Keyed("trace", ERROR))), reject(request));
        assertAnalysis(request, AMBIGUOUS);
    }

    @KafkaMessage(type = MessageType.REQUEST, apiKey = 1835, versions = "0", flexible = "0+")
    record UnlockRequest(List<Login> logins) {}

    @KafkaMessage(type = MessageType.RESPONSE, apiKey = 1835, versions = "0", flexible = "0+")
    record UnlockResponse(KafkaError error, List<Result> results) {}

    @Test
    void aTopLevelErrorNeedsNoItems() {
        var request = new UnlockRequest(LOGINS);

        assertEquals(new UnlockResponse(ERROR, List.of()), reject(request));
        assertAnalysis(request, RELIABLE);
    }

    private static Object reject(Object request) {
        return new ErrorResponses(Codecs.REGISTRY).create(request, 0, ERROR).orElseThrow();
    }

    private static void assertAnalysis(Object message, ItemIdentification expected, String... fieldsByPosition) {
        MessageCodec<?> codec = codec(message.getClass());
        MessagePlan request = MessagePlan.of(codec, 0);
        MessagePlan response = MessagePlan.of(Codecs.REGISTRY.response(codec.apiKey()), 0);

        assertEquals(expected, ItemIdentification.of(request, response));
        assertEquals(List.of(fieldsByPosition), ItemIdentification.fieldsByPosition(request, response));
    }
}
