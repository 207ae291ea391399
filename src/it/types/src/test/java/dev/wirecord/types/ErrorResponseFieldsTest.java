package dev.wirecord.types;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.wirecord.annotation.KafkaField;
import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.MessageType;
import dev.wirecord.codec.KafkaRequest;
import dev.wirecord.conversation.ErrorResponses;
import dev.wirecord.conversation.KafkaError;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Tests which values of the request an error response repeats. */
class ErrorResponseFieldsTest {

    private static final KafkaError ERROR = KafkaError.POLICY_VIOLATION;

    record Outcome(KafkaError code, String message) {}

    record Detailed(Outcome outcome, String detail) {}

    @KafkaMessage(type = MessageType.REQUEST, apiKey = 1801, versions = "0", flexible = "0+")
    record LoginRequest(String token) implements KafkaRequest<LoginResponse> {}

    @KafkaMessage(type = MessageType.RESPONSE, apiKey = 1801, versions = "0", flexible = "0+")
    record LoginResponse(Outcome outcome, Detailed detailed) {}

    @Test
    void fieldAfterANestedErrorIsNotMatchedByPosition() {
        Outcome outcome = new Outcome(ERROR, "");

        assertEquals(new LoginResponse(outcome, new Detailed(outcome, "")), reject(new LoginRequest("secret")));
    }

    record Revoked(String id, Outcome outcome) {}

    @KafkaMessage(type = MessageType.REQUEST, apiKey = 1802, versions = "0", flexible = "0+")
    record RevokeRequest(List<String> tokens) implements KafkaRequest<RevokeResponse> {}

    @KafkaMessage(type = MessageType.RESPONSE, apiKey = 1802, versions = "0", flexible = "0+")
    record RevokeResponse(List<Revoked> results) {}

    @Test
    void statusInsideAnItemDoesNotRepeatTheElement() {
        assertEquals(
                List.of(new Revoked("a", new Outcome(ERROR, ""))),
                reject(new RevokeRequest(List.of("a"))).results());
    }

    record Before(long orderId, KafkaError error) {}

    record After(KafkaError error, long id, String shop) {}

    @KafkaMessage(type = MessageType.REQUEST, apiKey = 1803, versions = "0", flexible = "0+")
    record CancelRequest(long id, String shop) implements KafkaRequest<CancelResponse> {}

    @KafkaMessage(type = MessageType.RESPONSE, apiKey = 1803, versions = "0", flexible = "0+")
    record CancelResponse(Before before, After after) {}

    @Test
    void nestedRecordRepeatsAFieldBeforeItsErrorAndMatchingNames() {
        assertEquals(
                new CancelResponse(new Before(7, ERROR), new After(ERROR, 7, "north")),
                reject(new CancelRequest(7, "north")));
    }

    record Partition(String topic, int partition) {}

    record ByFields(
            @KafkaField(mapKey = true) String topic,
            KafkaError error,
            @KafkaField(mapKey = true) int partition) {}

    record ByElement(@KafkaField(mapKey = true) Partition id, KafkaError error) {}

    record ByNullable(
            @KafkaField(mapKey = true, nullable = "0+") Partition id, KafkaError error) {}

    record Unkeyed(String topic, int partition, KafkaError error) {}

    @KafkaMessage(type = MessageType.REQUEST, apiKey = 1804, versions = "0-1", flexible = "0+")
    record PauseRequest(
            @KafkaField(versions = "1+", nullable = "1+") List<Partition> partitions)
            implements KafkaRequest<PauseResponse> {}

    @KafkaMessage(type = MessageType.RESPONSE, apiKey = 1804, versions = "0-1", flexible = "0+")
    record PauseResponse(
            List<ByFields> byFields, List<ByElement> byElement, List<ByNullable> byNullable, List<Unkeyed> unkeyed) {}

    @Test
    void keysRepeatTheFieldsOfAnElementOrTheWholeElement() {
        Partition a3 = new Partition("a", 3);
        Partition a7 = new Partition("a", 7);

        PauseResponse response = reject(new PauseRequest(List.of(a3, a7)));

        assertEquals(List.of(new ByFields("a", ERROR, 3), new ByFields("a", ERROR, 7)), response.byFields());
        assertEquals(List.of(new ByElement(a3, ERROR), new ByElement(a7, ERROR)), response.byElement());
        assertEquals(List.of(new ByNullable(a3, ERROR), new ByNullable(a7, ERROR)), response.byNullable());
    }

    @Test
    void numberWithoutMapKeyKeepsItsDefault() {
        assertEquals(
                List.of(new Unkeyed("a", 0, ERROR)),
                reject(new PauseRequest(List.of(new Partition("a", 3)))).unkeyed());
    }

    record Acked(
            KafkaError error,
            @KafkaField(mapKey = true) long offset,
            @KafkaField(mapKey = true) long epoch) {}

    @KafkaMessage(type = MessageType.REQUEST, apiKey = 1805, versions = "0", flexible = "0+")
    record AckRequest(Set<Long> offsets) implements KafkaRequest<AckResponse> {}

    @KafkaMessage(type = MessageType.RESPONSE, apiKey = 1805, versions = "0", flexible = "0+")
    record AckResponse(List<Acked> results) {}

    @Test
    void onlyTheFirstKeyRepeatsAScalarElement() {
        assertEquals(
                List.of(new Acked(ERROR, 30, 0)),
                reject(new AckRequest(Set.of(30L))).results());
    }

    record Slot(
            String room,
            Size size,
            LocalDateTime start,
            BigDecimal price,
            Optional<Integer> seat,
            Duration time,
            @KafkaField(tag = 0, defaultValue = "-1") int floor) {}

    record Booked(
            @KafkaField(mapKey = true) Size size,
            @KafkaField(mapKey = true) LocalDateTime start,
            @KafkaField(mapKey = true) BigDecimal price,
            @KafkaField(mapKey = true) Optional<Integer> seat,
            @KafkaField(mapKey = true) Instant time,
            @KafkaField(mapKey = true) int floor,
            KafkaError error) {}

    @KafkaMessage(type = MessageType.REQUEST, apiKey = 1806, versions = "0", flexible = "0+")
    record BookRequest(List<Slot> slots) implements KafkaRequest<BookResponse> {}

    @KafkaMessage(type = MessageType.RESPONSE, apiKey = 1806, versions = "0", flexible = "0+")
    record BookResponse(List<Booked> results) {}

    @Test
    void keysNeedTheSameJavaTypeAndRepeatOmittedTaggedFields() {
        LocalDateTime start = LocalDateTime.of(2026, 1, 1, 9, 30);
        for (int floor : new int[] {-1, 2}) {
            Slot slot = new Slot("a", Size.LARGE, start, BigDecimal.TEN, Optional.of(4), Duration.ofHours(1), floor);

            assertEquals(
                    List.of(new Booked(Size.LARGE, start, BigDecimal.TEN, Optional.of(4), Instant.EPOCH, floor, ERROR)),
                    reject(new BookRequest(List.of(slot))).results());
        }
    }

    private static <R> R reject(KafkaRequest<R> request) {
        int version = Codecs.codec(request.getClass()).versions().highest();
        return new ErrorResponses(Codecs.REGISTRY)
                .create(request, version, ERROR)
                .orElseThrow();
    }
}
