package dev.wirecord.json;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Named.named;

import com.fasterxml.jackson.annotation.JsonAutoDetect;
import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;
import com.fasterxml.jackson.annotation.PropertyAccessor;
import com.fasterxml.jackson.databind.MapperFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import dev.wirecord.annotation.KafkaCode;
import dev.wirecord.annotation.KafkaEvent;
import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.error.InvalidValueException;
import dev.wirecord.record.Records;
import dev.wirecord.type.OpenEnum;
import dev.wirecord.type.TaggedField;
import dev.wirecord.type.TaggedFields;
import java.io.ObjectOutputStream;
import java.io.OutputStream;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Without any setup, a JSON library gives the right value or fails. */
class PlainMappersTest {

    enum Status {
        @KafkaCode(0)
        NEW,
        @KafkaCode(5)
        PAID
    }

    @KafkaEvent(byName = false, name = "MappedOrder")
    record Order(OpenEnum<Status> status, TaggedFields unknown) {}

    enum NextStatus {
        SHIPPED
    }

    record NextOrder(OpenEnum<NextStatus> status) {}

    record History(List<OpenEnum<Status>> all) {}

    record Batches(Records records) {}

    private static final Order PAID = new Order(OpenEnum.of(Status.PAID), TaggedFields.EMPTY);

    static Stream<Named<Mapper>> jacksons() {
        return Stream.of(
                named("Jackson 2", Mapper.of(new ObjectMapper())),
                named("Jackson 3", Mapper.of(new tools.jackson.databind.ObjectMapper())));
    }

    static Stream<Named<Mapper>> gsons() {
        return Stream.of(
                named("Gson", Mapper.of(new Gson())),
                named(
                        "Gson with nulls",
                        Mapper.of(new GsonBuilder().serializeNulls().create())));
    }

    private static byte[] encode(Order order) {
        return CodecRegistry.load().codec(Order.class).encodeWithVersion(order, 1);
    }

    /** Java 26 and later warn if a mapper sets a final field (JEP 500). */
    @Test
    void theStoredFieldsOfAnOpenEnumAreNotFinal() {
        assertEquals(
                List.of("isMapped"),
                Stream.of(OpenEnum.class.getDeclaredFields())
                        .filter(field ->
                                Modifier.isFinal(field.getModifiers()) && !Modifier.isStatic(field.getModifiers()))
                        .map(Field::getName)
                        .toList());
    }

    @ParameterizedTest
    @MethodSource({"jacksons", "gsons"})
    void aConstantSurvives(Mapper mapper) {
        History history = new History(List.of(OpenEnum.of(Status.PAID), OpenEnum.of(Status.NEW)));

        assertEquals(PAID, mapper.copy(PAID, Order.class));
        assertEquals(history, mapper.copy(history, History.class));
    }

    @ParameterizedTest
    @MethodSource({"jacksons", "gsons"})
    void jsonWithoutTaggedFieldsCanBeWrittenToATopic(Mapper mapper) {
        record Old(OpenEnum<Status> status) {}

        assertArrayEquals(encode(PAID), encode(mapper.copy(new Old(PAID.status()), Order.class)));
    }

    @ParameterizedTest
    @MethodSource("jacksons")
    void jacksonFailsForWhatItCannotRestore(Mapper mapper) {
        Stream.of(
                        mapper.write(new Order(PAID.status(), TaggedFields.of(TaggedField.of(0, (byte) 1)))),
                        mapper.write(new NextOrder(OpenEnum.of(NextStatus.SHIPPED))),
                        "{\"status\":\"PAID\"}")
                .forEach(json -> assertThrows(RuntimeException.class, () -> mapper.read(json, Order.class), json));
        assertHasNoValue(mapper.read("{\"status\":{\"known\":true}}", Order.class));

        String batches = mapper.write(new Batches(Records.of(new byte[1])));
        assertThrows(RuntimeException.class, () -> mapper.read(batches, Batches.class));
    }

    /** What a program can have written to give an {@code OpenEnum} the JSON of its enum. */
    abstract static class MixIn {
        @JsonCreator
        static <E extends Enum<E>> OpenEnum<E> of(E constant) {
            return OpenEnum.of(constant);
        }

        @JsonValue
        @Override
        public abstract String toString();
    }

    @Test
    void aMixInOfAProgramStillWorks() {
        Mapper mapper = Mapper.of(new ObjectMapper().addMixIn(OpenEnum.class, MixIn.class));

        assertTrue(mapper.write(PAID).contains("\"status\":\"PAID\""), mapper.write(PAID));
        assertEquals(PAID, mapper.copy(PAID, Order.class));
    }

    @ParameterizedTest
    @MethodSource("jacksons")
    void jsonThatWasWrittenWithVisibleFieldsIsRead(Mapper mapper) {
        String stored = "{\"status\":{\"constant\":\"PAID\",\"name\":null,\"code\":0,\"known\":true}}";

        assertEquals(PAID.status(), mapper.read(stored, Order.class).status());
    }

    @Test
    void jacksonsNamingAndVisibilityDoNotChangeThat() {
        Order tagged = new Order(PAID.status(), TaggedFields.of(TaggedField.of(0, (byte) 1)));
        for (Mapper mapper : List.of(
                Mapper.of(new ObjectMapper().setPropertyNamingStrategy(PropertyNamingStrategies.UPPER_CAMEL_CASE)),
                Mapper.of(new ObjectMapper().setVisibility(PropertyAccessor.FIELD, JsonAutoDetect.Visibility.ANY)))) {
            String json = mapper.write(tagged);

            assertEquals(PAID, mapper.copy(PAID, Order.class));
            assertThrows(RuntimeException.class, () -> mapper.read(json, Order.class));
        }
    }

    @ParameterizedTest
    @MethodSource({"jacksons", "gsons"})
    void unknownValuesSurvive(Mapper mapper) {
        History history = new History(List.of(OpenEnum.unknown(1), OpenEnum.unknown("SHIPPED")));

        assertEquals(history, mapper.copy(history, History.class));
    }

    @ParameterizedTest
    @MethodSource("gsons")
    void aConstantThatGsonDropsDoesNotBecomeCodeZero(Mapper mapper) {
        assertHasNoValue(mapper.copy(new NextOrder(OpenEnum.of(NextStatus.SHIPPED)), Order.class));
        assertHasNoValue(mapper.read("{\"status\":{\"known\":true}}", Order.class));
    }

    @Test
    void aJacksonThatCannotSeeTheAnnotationsDoesNotMakeCodeZero() {
        Mapper relocated = Mapper.of(
                JsonMapper.builder().disable(MapperFeature.USE_ANNOTATIONS).build());

        assertHasNoValue(relocated.copy(PAID, Order.class));
    }

    @Test
    void otherCallersOfTheConstructorRestoreCodeZero() throws ReflectiveOperationException {
        // As a custom instantiator strategy of Kryo does.
        var constructor = OpenEnum.class.getDeclaredConstructor();
        constructor.setAccessible(true);

        assertEquals(OpenEnum.unknown(0), constructor.newInstance());
    }

    private static void assertHasNoValue(Order order) {
        String message =
                assertThrows(InvalidValueException.class, () -> encode(order)).toString();
        assertTrue(message.contains("status") && message.contains("has no value"), message);
        assertNotEquals(OpenEnum.unknown(0), order.status());
        assertThrows(
                IllegalStateException.class,
                () -> new ObjectOutputStream(OutputStream.nullOutputStream()).writeObject(order.status()));
    }
}
