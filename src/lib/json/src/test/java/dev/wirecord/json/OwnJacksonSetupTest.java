package dev.wirecord.json;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Named.named;

import com.fasterxml.jackson.annotation.JsonAutoDetect.Visibility;
import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.fasterxml.jackson.annotation.JsonValue;
import com.fasterxml.jackson.annotation.PropertyAccessor;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.deser.std.StdDelegatingDeserializer;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.ser.std.StdDelegatingSerializer;
import com.fasterxml.jackson.databind.util.StdConverter;
import dev.wirecord.type.OpenEnum;
import dev.wirecord.type.TaggedField;
import dev.wirecord.type.TaggedFields;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.KeyDeserializer;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.ValueSerializer;
import tools.jackson.databind.json.JsonMapper;

/** Programs that set up Jackson for Wirecord's types before the modules existed, and now find the modules as services. */
class OwnJacksonSetupTest {

    enum Status {
        NEW,
        PAID
    }

    @JsonFormat(shape = JsonFormat.Shape.OBJECT)
    enum Size {
        SMALL;

        @JsonProperty
        int getCode() {
            return 3;
        }

        @JsonCreator
        static Size of(@JsonProperty("code") int code) {
            return values()[code - 3];
        }
    }

    record Order(OpenEnum<Status> status, Map<OpenEnum<Status>, Integer> counts, TaggedFields unknown) {}

    record Statuses(List<OpenEnum<Status>> all) {}

    record Typed(@JsonTypeInfo(use = JsonTypeInfo.Id.CLASS) OpenEnum<Status> status) {}

    record Sized(OpenEnum<Size> size) {}

    record Parcel(int id, TaggedFields unknown) {}

    record Envelope(@JsonUnwrapped(prefix = "parcel_") Parcel parcel) {}

    /** Writes every value as its text, and reads it as an unknown name. */
    abstract static class TextMixIn {
        @JsonCreator
        static OpenEnum<?> unknown(String name) {
            return OpenEnum.unknown(name);
        }

        @JsonValue
        @Override
        public abstract String toString();
    }

    abstract static class SizeMixIn {
        @JsonValue
        abstract int size();
    }

    private static final OpenEnum<Status> PAID = OpenEnum.of(Status.PAID);

    static Stream<Named<Mapper>> ownSerializers() {
        return Stream.of(
                named(
                        "Jackson 2, before",
                        Mapper.of(new ObjectMapper().registerModule(own2()).findAndRegisterModules())),
                named(
                        "Jackson 2, after",
                        Mapper.of(new ObjectMapper().findAndRegisterModules().registerModule(own2()))),
                named(
                        "Jackson 2, copied",
                        Mapper.of(new ObjectMapper()
                                .registerModule(own2())
                                .findAndRegisterModules()
                                .copy())),
                named(
                        "Jackson 3, before",
                        Mapper.of(JsonMapper.builder()
                                .addModule(own3())
                                .findAndAddModules()
                                .build())),
                named(
                        "Jackson 3, after",
                        Mapper.of(JsonMapper.builder()
                                .findAndAddModules()
                                .addModule(own3())
                                .build())),
                named(
                        "Jackson 3, rebuilt",
                        Mapper.of(JsonMapper.builder()
                                .addModule(own3())
                                .findAndAddModules()
                                .build()
                                .rebuild()
                                .build())));
    }

    static Stream<Named<Mapper>> mixIns() {
        return Stream.of(
                named(
                        "Jackson 2",
                        Mapper.of(new ObjectMapper()
                                .addMixIn(OpenEnum.class, TextMixIn.class)
                                .findAndRegisterModules()
                                .addMixIn(TaggedFields.class, SizeMixIn.class))),
                named(
                        "Jackson 3",
                        Mapper.of(JsonMapper.builder()
                                .addMixIn(OpenEnum.class, TextMixIn.class)
                                .findAndAddModules()
                                .addMixIn(TaggedFields.class, SizeMixIn.class)
                                .build())));
    }

    static Stream<Named<Mapper>> visibleFields() {
        return Stream.of(
                named(
                        "Jackson 2",
                        Mapper.of(new ObjectMapper()
                                .findAndRegisterModules()
                                .setVisibility(PropertyAccessor.FIELD, Visibility.ANY))),
                named(
                        "Jackson 3",
                        Mapper.of(JsonMapper.builder()
                                .findAndAddModules()
                                .changeDefaultVisibility(checker -> checker.withFieldVisibility(Visibility.ANY))
                                .build())));
    }

    @ParameterizedTest
    @MethodSource("ownSerializers")
    void ownSerializersApplyInAnyOrder(Mapper mapper) {
        Order tagged = new Order(PAID, Map.of(PAID, 2), TaggedFields.of(TaggedField.of(0, (byte) 5)));
        Order plain = new Order(PAID, Map.of(), TaggedFields.EMPTY);

        assertStored(mapper, tagged, "{'status':'paid','counts':{'paid':2},'unknown':[5]}");
        assertStored(mapper, plain, "{'status':'paid','counts':{},'unknown':[]}");
    }

    @ParameterizedTest
    @MethodSource("mixIns")
    void mixInsApply(Mapper mapper) {
        assertEquals(new Statuses(List.of(OpenEnum.unknown("X"))), mapper.read(json("{'all':['X']}"), Statuses.class));
        assertEquals(json("{'id':1,'unknown':0}"), mapper.write(new Parcel(1, TaggedFields.EMPTY)));
    }

    @ParameterizedTest
    @MethodSource("visibleFields")
    void theObjectFormIsRead(Mapper mapper) {
        String stored = json("{'all':[{'constant':'PAID','name':null,'code':0},{'constant':'PAID','known':true},"
                + "{'Constant':'PAID'},{'name':'PAID'},{'constant':null,'name':'7','code':0},{'code':7},"
                + "{'constant':null,'name':null,'code':0}]}");

        assertEquals(
                List.<OpenEnum<Status>>of(
                        PAID, PAID, PAID, PAID, OpenEnum.unknown("7"), OpenEnum.unknown(7), OpenEnum.unknown(0)),
                mapper.read(stored, Statuses.class).all());
        assertEquals(
                new Typed(PAID),
                mapper.read(
                        json("{'status':{'@class':'dev.wirecord.type.OpenEnum','constant':'PAID','code':0}}"),
                        Typed.class));
    }

    @ParameterizedTest
    @MethodSource("visibleFields")
    void otherObjectsAreLeftToTheEnum(Mapper mapper) {
        assertStored(mapper, new Sized(OpenEnum.of(Size.SMALL)), "{'size':{'code':3}}");
        for (String invalid : List.of("{}", "{'constant':'LOST'}", "{'code':'x'}", "{'code':7,'label':'x'}")) {
            assertThrows(
                    RuntimeException.class,
                    () -> mapper.read(json("{'all':[" + invalid + "]}"), Statuses.class),
                    invalid);
        }
    }

    @ParameterizedTest
    @MethodSource("visibleFields")
    void taggedFieldsOfAnUnwrappedRecordAreLeftOut(Mapper mapper) {
        assertEquals(json("{'parcel_id':1}"), mapper.write(new Envelope(new Parcel(1, TaggedFields.EMPTY))));
    }

    private static void assertStored(Mapper mapper, Object value, String stored) {
        assertEquals(json(stored), mapper.write(value));
        assertEquals(value, mapper.read(json(stored), value.getClass()));
    }

    private static String json(String text) {
        return text.replace('\'', '"');
    }

    private static String lowerCase(OpenEnum<?> value) {
        return value.toString().toLowerCase(Locale.ROOT);
    }

    private static OpenEnum<Status> parse(String text) {
        return OpenEnum.of(Status.valueOf(text.toUpperCase(Locale.ROOT)));
    }

    private static List<Byte> firstBytes(TaggedFields tags) {
        List<Byte> bytes = new ArrayList<>();
        tags.forEach(field -> bytes.add(field.data().get(0)));
        return bytes;
    }

    private static TaggedFields tags(List<Byte> bytes) {
        return bytes.isEmpty() ? TaggedFields.EMPTY : TaggedFields.of(TaggedField.of(0, bytes.get(0)));
    }

    private static SimpleModule own2() {
        return new SimpleModule("own")
                .addSerializer(OpenEnum.class, new StdDelegatingSerializer(new StdConverter<OpenEnum<?>, String>() {
                    @Override
                    public String convert(OpenEnum<?> value) {
                        return lowerCase(value);
                    }
                }))
                .addDeserializer(
                        OpenEnum.class, new StdDelegatingDeserializer<>(new StdConverter<String, OpenEnum<?>>() {
                            @Override
                            public OpenEnum<?> convert(String text) {
                                return parse(text);
                            }
                        }))
                .addSerializer(
                        TaggedFields.class, new StdDelegatingSerializer(new StdConverter<TaggedFields, List<Byte>>() {
                            @Override
                            public List<Byte> convert(TaggedFields value) {
                                return firstBytes(value);
                            }
                        }))
                .addDeserializer(
                        TaggedFields.class,
                        new StdDelegatingDeserializer<>(new StdConverter<List<Byte>, TaggedFields>() {
                            @Override
                            public TaggedFields convert(List<Byte> bytes) {
                                return tags(bytes);
                            }
                        }))
                .addKeySerializer(OpenEnum.class, new com.fasterxml.jackson.databind.JsonSerializer<Object>() {
                    @Override
                    public void serialize(
                            Object key,
                            com.fasterxml.jackson.core.JsonGenerator out,
                            com.fasterxml.jackson.databind.SerializerProvider context)
                            throws IOException {
                        out.writeFieldName(lowerCase((OpenEnum<?>) key));
                    }
                })
                .addKeyDeserializer(OpenEnum.class, new com.fasterxml.jackson.databind.KeyDeserializer() {
                    @Override
                    public Object deserializeKey(
                            String key, com.fasterxml.jackson.databind.DeserializationContext context) {
                        return parse(key);
                    }
                });
    }

    private static tools.jackson.databind.module.SimpleModule own3() {
        return new tools.jackson.databind.module.SimpleModule("own")
                .addSerializer(OpenEnum.class, new ValueSerializer<Object>() {
                    @Override
                    public void serialize(Object value, JsonGenerator out, SerializationContext context) {
                        out.writeString(lowerCase((OpenEnum<?>) value));
                    }
                })
                .addDeserializer(OpenEnum.class, new ValueDeserializer<OpenEnum<?>>() {
                    @Override
                    public OpenEnum<?> deserialize(JsonParser in, DeserializationContext context) {
                        return parse(in.getString());
                    }
                })
                .addSerializer(TaggedFields.class, new ValueSerializer<TaggedFields>() {
                    @Override
                    public void serialize(TaggedFields value, JsonGenerator out, SerializationContext context) {
                        context.writeValue(out, firstBytes(value));
                    }

                    @Override
                    public boolean isEmpty(SerializationContext context, TaggedFields value) {
                        return value.isEmpty();
                    }
                })
                .addDeserializer(TaggedFields.class, new ValueDeserializer<TaggedFields>() {
                    @Override
                    public TaggedFields deserialize(JsonParser in, DeserializationContext context) {
                        return tags(List.of(context.readValue(in, Byte[].class)));
                    }
                })
                .addKeySerializer(OpenEnum.class, new ValueSerializer<Object>() {
                    @Override
                    public void serialize(Object key, JsonGenerator out, SerializationContext context) {
                        out.writeName(lowerCase((OpenEnum<?>) key));
                    }
                })
                .addKeyDeserializer(OpenEnum.class, new KeyDeserializer() {
                    @Override
                    public Object deserializeKey(String key, DeserializationContext context) {
                        return parse(key);
                    }
                });
    }
}
