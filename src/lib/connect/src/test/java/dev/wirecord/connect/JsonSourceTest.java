package dev.wirecord.connect;

import static dev.wirecord.connect.Messages.converter;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.wirecord.annotation.KafkaCode;
import dev.wirecord.annotation.KafkaEvent;
import dev.wirecord.annotation.KafkaUnknown;
import dev.wirecord.annotation.KafkaValue;
import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.json.AsJson;
import dev.wirecord.json.SchemaJson;
import dev.wirecord.json.WirecordJsonException;
import dev.wirecord.type.OpenEnum;
import dev.wirecord.type.TaggedFields;
import java.math.BigDecimal;
import java.time.DayOfWeek;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaAndValue;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.data.Values;
import org.apache.kafka.connect.errors.DataException;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Sources that parse JSON, as Debezium's outbox router does, must write the bytes of {@code SchemaJson}. */
class JsonSourceTest {

    @KafkaEvent(byName = false)
    sealed interface Payment {
        @KafkaUnknown
        record Other(TaggedFields fields) implements Payment {}

        @KafkaCode(0)
        record Card(String id, String token, TaggedFields unknown) implements Payment {}

        @KafkaCode(1)
        record Refund(String id, BigDecimal amount, Instant at) implements Payment {}

        @KafkaCode(2)
        record Voucher(String card) implements Payment {}

        @KafkaCode(3)
        record Waived() implements Payment {}
    }

    @JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "kind")
    @JsonSubTypes(@JsonSubTypes.Type(value = Wrapped.class, name = "GIFT_WRAPPED"))
    @KafkaEvent(byName = true)
    @SuppressWarnings("wirecord") // There is no wire lock.
    abstract static sealed class Parcel {}

    @KafkaEvent(byName = false)
    @SuppressWarnings("wirecord")
    static final class Wrapped extends Parcel {
        boolean isGift;

        public boolean isGift() {
            return isGift;
        }
    }

    @KafkaValue
    record Sku(String value) {}

    record Address(String city) {}

    @KafkaValue
    record Origin(Address address) {}

    @KafkaEvent(byName = false)
    record Labels(Map<String, String> texts, Map<Integer, Address> places) {}

    @KafkaEvent(byName = false)
    record Wallet(Payment last, List<Payment> all, Map<String, Payment> byName) {}

    @KafkaEvent(byName = false, adapters = AsJson.class)
    record Item(Sku sku, Origin origin, OpenEnum<DayOfWeek> day, Long count, Map<String, Object> extra) {}

    @KafkaEvent(byName = true)
    @SuppressWarnings("wirecord") // There is no wire lock.
    record Shape(
            Object any,
            List<Object> list,
            JsonNode node,
            List<JsonNode> nodes,
            Map<String, JsonNode> named,
            List<Integer> sizes) {}

    private static final String REFUND = "'id':'17','amount':19.99,'at':'2026-01-31T09:30:00Z'";

    static Stream<Arguments> accepted() {
        return Stream.of(
                arguments(Wrapped.class, "{'kind':'GIFT_WRAPPED','gift':true}"),
                arguments(Shape.class, "{'any':[[1,2],[3]],'list':[[[0.5,1.5]]],'node':[[{'a':[['b']]}]]}"),
                arguments(Shape.class, "{'nodes':[['a'],['b']],'named':{'a':[[true],[false]],'b':[[null]]}}"),
                arguments(Parcel.class, "{'kind':'GIFT_WRAPPED','gift':true}"),
                arguments(Labels.class, "{'texts':{'color':'red','size':'L'},'places':{'7':{'city':'Oslo'}}}"),
                arguments(Labels.class, "{'texts':{'key':'a','value':'b'},'places':{}}"),
                arguments(Labels.class, "{'texts':[{'key':'a','value':'b'}],'places':null}"),
                arguments(Payment.class, "{'id':'17','token':'t'}"),
                arguments(Payment.class, "{'id':'17','token':'t','unknown':{'empty':true}}"),
                arguments(Payment.class, "{'type':'Card','id':'17','token':null}"),
                arguments(Payment.class, "{'@class':'com.example.Payment$Refund'," + REFUND + "}"),
                arguments(Payment.class, "{'Refund':{" + REFUND + "}}"),
                arguments(Payment.class, "{'value':{'refund':{" + REFUND + "}}}"),
                arguments(Payment.class, "{'card':'gift'}"),
                arguments(Payment.class, "{'type':'WAIVED'}"),
                arguments(
                        Wallet.class,
                        "{'last':{'type':'refund'," + REFUND + "},'all':[{'card':'a'},{'card':'b'}],"
                                + "'byName':{'ann':{'id':'17','token':'t'},'bob':{'waived':{}}}}"),
                arguments(
                        Item.class,
                        "{'sku':{'value':'tea'},'origin':{'address':{'city':'Oslo'}},"
                                + "'day':{'constant':'FRIDAY','name':null,'code':0},'count':{'value':7},"
                                + "'extra':{'a':[1,2],'b':{'c':true,'d':0.5,'e':null}}}"),
                arguments(Item.class, "{'sku':'tea','origin':{'city':'Oslo'},'day':'HOLIDAY','count':7,'extra':'{}'}"));
    }

    static Stream<Arguments> rejected() {
        return Stream.of(
                arguments(Wrapped.class, "{'kind':'RETURNED','gift':true}"),
                arguments(Labels.class, "{'texts':{'color':{'name':'red'}},'places':{}}"),
                arguments(Labels.class, "{'texts':{},'places':{},'notes':'x'}"),
                arguments(Shape.class, "{'sizes':[[1,2]]}"),
                arguments(Payment.class, "{'id':'17'}"),
                arguments(Payment.class, "{'type':'Cash','id':'17','token':'t'}"),
                arguments(Payment.class, "{'type':'Card','id':'17','token':'t','amount':1}"),
                arguments(Item.class, "{'sku':{'name':'tea'},'origin':null,'day':null,'count':null,'extra':null}"));
    }

    @ParameterizedTest
    @MethodSource("accepted")
    void writesTheBytesOfSchemaJson(Class<?> type, String text) throws JsonProcessingException {
        String json = text.replace('\'', '"');
        byte[] expected = schemaJson(type).fromJson(json, 1);

        for (SchemaAndValue data : deliveries(json)) {
            for (WirecordConverter converter : converters(type)) {
                assertArrayEquals(
                        expected, converter.fromConnectData("t", data.schema(), data.value()), data.toString());
            }
        }
    }

    @ParameterizedTest
    @MethodSource("rejected")
    void rejectsWhatSchemaJsonRejects(Class<?> type, String text) throws JsonProcessingException {
        String json = text.replace('\'', '"');
        assertThrows(WirecordJsonException.class, () -> schemaJson(type).fromJson(json, 1));

        for (SchemaAndValue data : deliveries(json)) {
            for (WirecordConverter converter : converters(type)) {
                assertThrows(DataException.class, () -> converter.fromConnectData("t", data.schema(), data.value()));
            }
        }
    }

    @Test
    void aRowWithTheColumnsOfAllCasesIsConvertedWithTheTypesOfItsCase() {
        Schema schema = SchemaBuilder.struct()
                .field("type", Schema.OPTIONAL_STRING_SCHEMA)
                .field("id", Schema.STRING_SCHEMA)
                .field("token", Schema.OPTIONAL_STRING_SCHEMA)
                .field("amount", Schema.FLOAT32_SCHEMA)
                .field(
                        "at",
                        SchemaBuilder.int64()
                                .name("io.debezium.time.MicroTimestamp")
                                .build())
                .build();
        Struct row = new Struct(schema).put("id", "17").put("amount", 19.99f).put("at", 1_000_001L);
        Payment expected = new Payment.Refund("17", new BigDecimal("19.99"), Instant.ofEpochSecond(1, 1000));

        for (String type : new String[] {"Refund", null}) {
            byte[] stored = converter(Payment.class).fromConnectData("t", schema, row.put("type", type));

            assertEquals(expected, JsonSourceTest_PaymentCodec.INSTANCE.decodeWithVersion(stored));
        }
    }

    @Test
    void anUnknownMemberWithoutAJsonFormIsRejectedByName() {
        String message = String.valueOf(assertThrows(
                        DataException.class,
                        () -> converter(Labels.class).fromConnectData("t", null, Map.of("text", new byte[1])))
                .getMessage());

        assertTrue(message.contains("Labels.text: Labels has no such member") && message.contains("texts"), message);
    }

    private static SchemaJson schemaJson(Class<?> type) {
        return SchemaJson.of(CodecRegistry.load().codec(type).schema());
    }

    private static List<WirecordConverter> converters(Class<?> type) {
        return List.of(converter(type), converter(type, "sealed.discriminator", "type"));
    }

    /** Returns the JSON as maps without a schema, and as structs with an inferred one. */
    private static List<SchemaAndValue> deliveries(String json) throws JsonProcessingException {
        Object maps = new ObjectMapper().readValue(json, Object.class);
        return List.of(new SchemaAndValue(null, maps), infer(maps));
    }

    private static SchemaAndValue infer(@Nullable Object json) {
        if (json instanceof Map<?, ?> object) {
            Map<String, SchemaAndValue> members = new LinkedHashMap<>();
            object.forEach((name, value) -> members.put((String) name, infer(value)));
            SchemaBuilder schema = SchemaBuilder.struct();
            members.forEach((name, member) -> schema.field(name, member.schema()));
            Struct struct = new Struct(schema.build());
            members.forEach((name, member) -> struct.put(name, member.value()));
            return new SchemaAndValue(struct.schema(), struct);
        }
        if (json instanceof List<?> array) {
            List<SchemaAndValue> elements =
                    array.stream().map(JsonSourceTest::infer).toList();
            return new SchemaAndValue(
                    SchemaBuilder.array(elements.get(0).schema()).build(),
                    elements.stream().map(SchemaAndValue::value).toList());
        }
        return new SchemaAndValue(json == null ? Schema.OPTIONAL_STRING_SCHEMA : Values.inferSchema(json), json);
    }
}
