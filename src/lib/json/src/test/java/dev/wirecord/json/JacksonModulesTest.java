package dev.wirecord.json;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Named.named;

import com.fasterxml.jackson.annotation.JsonEnumDefaultValue;
import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.JsonValue;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.wirecord.type.OpenEnum;
import dev.wirecord.type.TaggedField;
import dev.wirecord.type.TaggedFields;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.json.JsonMapper;

/** The modules, found as services. The expected JSON is what the same mapper writes for plain enums. */
class JacksonModulesTest {

    enum Status {
        NEW,
        @JsonProperty("paid")
        PAID,
        @JsonEnumDefaultValue
        OTHER {}
    }

    enum Priority {
        LOW,
        HIGH;

        @JsonValue
        int level() {
            return this == LOW ? 10 : 20;
        }
    }

    record Plain(
            Status status,
            Priority priority,
            @JsonFormat(shape = JsonFormat.Shape.NUMBER) Status ordinal,
            List<Status> list,
            Set<Priority> set,
            Map<Status, Priority> map,
            @Nullable Status missing) {}

    record Open(
            OpenEnum<Status> status,
            OpenEnum<Priority> priority,
            @JsonFormat(shape = JsonFormat.Shape.NUMBER) OpenEnum<Status> ordinal,
            List<OpenEnum<Status>> list,
            Set<OpenEnum<Priority>> set,
            Map<OpenEnum<Status>, OpenEnum<Priority>> map,
            @Nullable OpenEnum<Status> missing,
            TaggedFields unknown) {}

    @JsonInclude(JsonInclude.Include.ALWAYS)
    record Order(OpenEnum<Status> status, TaggedFields unknown) {}

    record Counts(Map<OpenEnum<Status>, OpenEnum<Priority>> all) {}

    record Lenient(
            @JsonFormat(with = JsonFormat.Feature.READ_UNKNOWN_ENUM_VALUES_USING_DEFAULT_VALUE)
            OpenEnum<Status> status) {}

    @JsonFormat(shape = JsonFormat.Shape.ARRAY)
    record Row(TaggedFields unknown, int value) {}

    record Typed(
            @JsonTypeInfo(use = JsonTypeInfo.Id.CLASS) OpenEnum<Status> status,
            @JsonTypeInfo(use = JsonTypeInfo.Id.CLASS) TaggedFields unknown) {}

    private static final OpenEnum<Status> PAID = OpenEnum.of(Status.PAID);
    private static final OpenEnum<Priority> HIGH = OpenEnum.of(Priority.HIGH);
    private static final TaggedFields TAGS = TaggedFields.of(TaggedField.of(0, (byte) 1));

    /** Not a record, because Jackson 2 itself cannot serialize a mapper that has read one. */
    static final class Bean {
        public Map<OpenEnum<Status>, OpenEnum<Status>> all = Map.of(PAID, PAID);
        public TaggedFields unknown = TAGS;
    }

    static Stream<Named<Mapper>> mappers() throws IOException, ClassNotFoundException {
        // Only our module, because Jackson 2's module for java.time is not serializable.
        ObjectMapper two = new ObjectMapper().registerModule(new WirecordJackson2Module());
        JsonMapper three = JsonMapper.builder().findAndAddModules().build();
        // A mapper that has been used also holds cached serializers and deserializers.
        for (Mapper mapper : List.of(Mapper.of(two), Mapper.of(three))) {
            assertEquals(Map.of(PAID, PAID), mapper.copy(new Bean(), Bean.class).all);
        }
        return Stream.of(
                named("Jackson 2", Mapper.of(new ObjectMapper().findAndRegisterModules())),
                named(
                        "Jackson 3",
                        Mapper.of(JsonMapper.builder().findAndAddModules().build())),
                named("Jackson 2 after Java serialization", Mapper.of((ObjectMapper) copyOf(two))),
                named("Jackson 3 after Java serialization", Mapper.of((JsonMapper) copyOf(three))));
    }

    /** Copies a mapper as Flink and Spark copy the fields of a function. */
    private static Object copyOf(Object mapper) throws IOException, ClassNotFoundException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (var out = new ObjectOutputStream(bytes)) {
            out.writeObject(mapper);
        }
        try (var in = new ObjectInputStream(new ByteArrayInputStream(bytes.toByteArray()))) {
            return in.readObject();
        }
    }

    @ParameterizedTest
    @MethodSource("mappers")
    void anOpenEnumHasTheJsonOfItsEnum(Mapper mapper) {
        Plain plain = new Plain(
                Status.PAID,
                Priority.HIGH,
                Status.OTHER,
                List.of(Status.OTHER, Status.NEW),
                Set.of(Priority.HIGH),
                Map.of(Status.PAID, Priority.HIGH),
                null);
        Open open = new Open(
                PAID,
                HIGH,
                OpenEnum.of(Status.OTHER),
                List.of(OpenEnum.of(Status.OTHER), OpenEnum.of(Status.NEW)),
                Set.of(HIGH),
                Map.of(PAID, HIGH),
                null,
                TaggedFields.EMPTY);

        assertEquals(mapper.write(plain), mapper.write(open));
        assertEquals(open, mapper.copy(plain, Open.class));
    }

    @ParameterizedTest
    @MethodSource("mappers")
    void textThatTheEnumRejectsIsRejected(Mapper mapper) {
        for (String status : List.of("\"payed\"", "\"PAID\"", "7", "{\"known\":true}")) {
            String json = "{\"status\":" + status + "}";
            assertThrows(RuntimeException.class, () -> mapper.read(json, Plain.class), json);
            assertThrows(RuntimeException.class, () -> mapper.read(json, Order.class), json);
        }
        assertEquals(new Lenient(OpenEnum.of(Status.OTHER)), mapper.read("{\"status\":\"payed\"}", Lenient.class));
    }

    @ParameterizedTest
    @MethodSource("mappers")
    void unknownValuesSurvive(Mapper mapper) {
        Counts counts = new Counts(Map.of(
                OpenEnum.unknown(1), OpenEnum.unknown(-20),
                OpenEnum.unknown("SHIPPED"), OpenEnum.unknown("")));

        assertEquals(counts, mapper.copy(counts, Counts.class));
        assertEquals("{\"status\":\"unknown(1)\"}", mapper.write(new Order(OpenEnum.unknown(1), TAGS)));
    }

    @ParameterizedTest
    @MethodSource("mappers")
    void aNameThatAnOlderGenerationForwardsIsAConstant(Mapper mapper) {
        assertEquals(
                PAID,
                mapper.copy(new Order(OpenEnum.unknown("PAID"), TAGS), Order.class)
                        .status());
    }

    @ParameterizedTest
    @MethodSource("mappers")
    void taggedFieldsAreLeftOutAndReadAsEmpty(Mapper mapper) {
        assertEquals("{\"status\":\"paid\"}", mapper.write(new Order(PAID, TAGS)));
        for (String unknown : List.of("", "\"unknown\":null,", "\"unknown\":{\"empty\":false},", "\"unknown\":[[]],")) {
            assertEquals(
                    new Order(PAID, TaggedFields.EMPTY),
                    mapper.read("{" + unknown + "\"status\":\"paid\"}", Order.class));
        }
        assertEquals(new Row(TaggedFields.EMPTY, 7), mapper.copy(new Row(TAGS, 7), Row.class));
    }

    @ParameterizedTest
    @MethodSource("mappers")
    void worksWithTypeIds(Mapper mapper) {
        assertEquals(new Typed(PAID, TaggedFields.EMPTY), mapper.copy(new Typed(PAID, TAGS), Typed.class));
    }
}
