package dev.wirecord.json;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Named.named;

import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.JsonTypeName;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.datatype.jdk8.Jdk8Module;
import com.fasterxml.jackson.datatype.jsr310.JavaTimeModule;
import dev.wirecord.annotation.KafkaCode;
import dev.wirecord.annotation.KafkaEvent;
import dev.wirecord.annotation.KafkaField;
import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.KafkaUnknown;
import dev.wirecord.annotation.KafkaValue;
import dev.wirecord.annotation.MessageType;
import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.codec.MessageCodec;
import dev.wirecord.conversation.KafkaError;
import dev.wirecord.schema.Versions;
import dev.wirecord.type.OpenEnum;
import dev.wirecord.type.TaggedFields;
import java.math.BigDecimal;
import java.net.URI;
import java.nio.ByteBuffer;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.json.JsonMapper;

/** Reads what Jackson has written for the same record. The expected bytes are the codec's. */
class JacksonInputTest {

    private static final Instant NOW = Instant.parse("2026-01-31T09:30:00.123456789Z");

    enum Status {
        @KafkaCode(0)
        NEW,
        @KafkaCode(1)
        PAID
    }

    @KafkaEvent(byName = false)
    record OwnNames(
            String first_name,
            String URL,
            @KafkaField(name = "Before") String after,
            int _id,
            int xPos) {}

    @KafkaEvent(byName = false)
    record SingleValues(
            Instant instant,
            Duration duration,
            LocalDate date,
            LocalTime time,
            LocalDateTime local,
            OffsetDateTime offset,
            ZonedDateTime zoned,
            BigDecimal decimal,
            float ratio,
            Double number,
            UUID id,
            URI link,
            ByteBuffer data,
            KafkaError error,
            OptionalInt count,
            Map<LocalDate, Optional<Long>> calendar,
            TaggedFields unknown) {}

    @KafkaEvent(byName = false)
    record OpenEnums(
            List<OpenEnum<Status>> coded,
            List<OpenEnum<DayOfWeek>> named,
            OpenEnum<Status> nullable,
            Map<OpenEnum<Status>, Status> byCode,
            Map<OpenEnum<DayOfWeek>, Integer> byName) {}

    @KafkaValue
    record Sku(String value) {}

    @KafkaValue
    record Id(long id) {}

    @KafkaValue
    record Ref(Id target) {}

    record Line(int value, @KafkaField(versions = "2+") int added, TaggedFields rest) {}

    @KafkaValue
    record Lines(Map<Sku, Line> value) {}

    @KafkaValue
    record Skus(Set<Sku> value) {}

    @KafkaValue
    record Only(Line value) {}

    @KafkaEvent(byName = false, versions = "1-2")
    record Wrapped(Sku sku, Ref ref, Optional<Id> id, Lines lines, Skus skus, Only only, Map<Ref, Sku> byRef) {}

    @KafkaEvent(byName = false, adapters = AsJson.class)
    record FreeForm(Map<String, Object> labels, Object any, List<Object> many) {}

    @KafkaMessage(type = MessageType.DATA, versions = "0-1")
    record Ended(
            @KafkaField(versions = "0") @Nullable String old,
            @KafkaField(versions = "1+") int added) {}

    @KafkaEvent(byName = false)
    @JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "type")
    sealed interface Action {
        @KafkaCode(0)
        @JsonTypeName("ORDER_PLACED")
        record OrderPlaced(String value, Method method, Tip tip) implements Action {}

        @KafkaCode(1)
        record Closed() implements Action {}

        @KafkaUnknown
        record Other(TaggedFields fields) implements Action {}
    }

    @JsonTypeInfo(use = JsonTypeInfo.Id.CLASS)
    sealed interface Method {
        @KafkaCode(0)
        record Card(String token) implements Method {}

        @KafkaCode(1)
        record Cash() implements Method {}
    }

    @JsonTypeInfo(use = JsonTypeInfo.Id.NAME, include = JsonTypeInfo.As.WRAPPER_OBJECT)
    sealed interface Tip {
        @KafkaCode(0)
        record Coins(int count) implements Tip {}
    }

    @KafkaEvent(byName = false)
    sealed interface Untyped {
        @KafkaCode(0)
        record Paid(int id, long cents, TaggedFields unknown) implements Untyped {}

        @KafkaCode(1)
        record Sent(int id, String carrier) implements Untyped {}

        @KafkaCode(2)
        record Seen(int id) implements Untyped {}

        @KafkaCode(3)
        record Reset() implements Untyped {}

        @KafkaUnknown
        record Other(TaggedFields fields) implements Untyped {}
    }

    static List<Named<Mapper>> mappers() {
        return List.of(
                named("Jackson 2", Mapper.of(jackson2())),
                named("Jackson 2 with the module", Mapper.of(jackson2().registerModule(new WirecordJackson2Module()))),
                named("Jackson 3", Mapper.of(new JsonMapper())),
                named(
                        "Jackson 3 with the module",
                        Mapper.of(JsonMapper.builder()
                                .addModule(new WirecordJackson3Module())
                                .build())));
    }

    private static ObjectMapper jackson2() {
        return new ObjectMapper()
                .registerModules(new JavaTimeModule(), new Jdk8Module())
                .disable(SerializationFeature.WRITE_DATES_AS_TIMESTAMPS)
                .disable(SerializationFeature.WRITE_DURATIONS_AS_TIMESTAMPS);
    }

    @ParameterizedTest
    @MethodSource("mappers")
    void componentNames(Mapper mapper) {
        assertReads(mapper, OwnNames.class, new OwnNames("Ann", "u", "a", 1, 2));
    }

    @ParameterizedTest
    @MethodSource("mappers")
    void scalars(Mapper mapper) {
        OffsetDateTime offset = OffsetDateTime.parse("2026-01-31T09:30+05:30");
        assertReads(
                mapper,
                SingleValues.class,
                new SingleValues(
                        NOW,
                        Duration.ofNanos(-1),
                        offset.toLocalDate(),
                        offset.toLocalTime(),
                        offset.toLocalDateTime(),
                        offset,
                        offset.toZonedDateTime(),
                        new BigDecimal("19.90"),
                        0.1f,
                        -0.0,
                        new UUID(1, 2),
                        URI.create("urn:a"),
                        ByteBuffer.wrap(new byte[] {1}),
                        KafkaError.INVALID_REQUEST,
                        OptionalInt.of(3),
                        Map.of(LocalDate.EPOCH, Optional.empty(), offset.toLocalDate(), Optional.of(1L)),
                        TaggedFields.EMPTY));
    }

    @ParameterizedTest
    @MethodSource("mappers")
    void openEnums(Mapper mapper) {
        assertReads(
                mapper,
                OpenEnums.class,
                new OpenEnums(
                        List.of(OpenEnum.of(Status.PAID), OpenEnum.unknown(-7)),
                        List.of(OpenEnum.of(DayOfWeek.FRIDAY), OpenEnum.unknown("SOMEDAY")),
                        OpenEnum.unknown(9),
                        Map.of(OpenEnum.of(Status.NEW), Status.PAID, OpenEnum.unknown(7), Status.NEW),
                        Map.of(OpenEnum.unknown("SOMEDAY"), 1)));
    }

    @ParameterizedTest
    @MethodSource("mappers")
    void wrappers(Mapper mapper) {
        for (int added = 0; added <= 1; added++) {
            Line line = new Line(3, added, TaggedFields.EMPTY);
            assertReads(
                    mapper,
                    Wrapped.class,
                    new Wrapped(
                            new Sku("a"),
                            new Ref(new Id(1)),
                            Optional.of(new Id(2)),
                            new Lines(Map.of(new Sku("value"), line)),
                            new Skus(Set.of(new Sku("b"))),
                            new Only(line),
                            Map.of(new Ref(new Id(4)), new Sku("c"))));
        }
    }

    @ParameterizedTest
    @MethodSource("mappers")
    void jsonValues(Mapper mapper) {
        assertReads(
                mapper,
                FreeForm.class,
                new FreeForm(Map.of("a", List.of("b", new BigDecimal("1.50"))), true, List.of(1, Map.of("c", 0.1))));
    }

    @ParameterizedTest
    @MethodSource("mappers")
    void nullInAFieldThatHasEnded(Mapper mapper) {
        assertReads(mapper, Ended.class, new Ended(null, 1));
    }

    @ParameterizedTest
    @MethodSource("mappers")
    void sealedInterfacesWithTypeIds(Mapper mapper) {
        assertReads(mapper, Action.class, new Action.Closed());
        assertReads(mapper, Action.class, new Action.OrderPlaced("closed", new Method.Card("cash"), new Tip.Coins(1)));
        assertReads(mapper, Action.class, new Action.OrderPlaced("", new Method.Cash(), new Tip.Coins(0)));
    }

    @ParameterizedTest
    @MethodSource("mappers")
    void aCaseWithoutATypeIdIfItsComponentsIdentifyIt(Mapper mapper) {
        assertReads(mapper, Untyped.class, new Untyped.Paid(1, 2, TaggedFields.EMPTY));
        assertReads(mapper, Untyped.class, new Untyped.Sent(1, "seen"));
        assertRejects(Untyped.class, mapper.write(new Untyped.Seen(1)), "no such member");
        assertRejects(Untyped.class, mapper.write(new Untyped.Reset()), "value is missing");
    }

    @Test
    void aKeyThatLooksLikeAWrappersTextKeepsItsBytes() {
        WirecordJson<Wrapped> json = WirecordJson.of(Wrapped.class).withReadableValues();
        Lines lines = new Lines(Map.of(new Sku("Sku[value=a]"), new Line(1, 0, TaggedFields.EMPTY)));
        Wrapped value = new JacksonInputTest_WrappedBuilder().lines(lines).build();

        assertEquals(value, json.fromJson(json.toJson(value, 1), 1));
    }

    @Test
    void rejectsWhatWouldLoseDataOrNeedAGuess() {
        assertRejects(OwnNames.class, "{'firstName':'a','first_name':'b'}", "under its other name");
        assertRejects(OwnNames.class, "{'firstName':{'value':'a'}}", "expected a string");
        assertRejects(SingleValues.class, "{'ratio':1,'unknown':{'empty':false}}", "no such member");
        assertRejects(Action.class, "{'type':'Closed','extra':1}", "no such member");
        assertRejects(
                Action.class, "{'type':'OrderPlaced','method':{'@class':'Cheque','token':'t'}}", "no such member");
    }

    private static void assertRejects(Class<?> type, String json, String reason) {
        String message = String.valueOf(assertThrows(
                        WirecordJsonException.class, () -> WirecordJson.of(type).fromJson(json.replace('\'', '"'), 1))
                .getMessage());
        assertTrue(message.contains(reason), message);
    }

    private static <T> void assertReads(Mapper mapper, Class<T> type, T value) {
        MessageCodec<T> codec = CodecRegistry.load().codec(type);
        Versions range = Versions.from(codec.versions().lowest());
        int highest = codec.versions().highest();
        String json = mapper.write(value);

        assertArrayEquals(
                codec.encodeWithVersion(value, highest),
                codec.encodeWithVersion(WirecordJson.of(codec).fromJson(json, highest), highest),
                json);
        assertArrayEquals(
                codec.encodeWithVersion(value, codec.lowestVersionIn(range).applyAsInt(value)),
                SchemaJson.of(codec.schema()).fromJson(json, range),
                json);
    }
}
