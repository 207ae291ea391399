package dev.wirecord.json;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.annotation.KafkaCode;
import dev.wirecord.annotation.KafkaField;
import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.KafkaRetired;
import dev.wirecord.annotation.KafkaUnknown;
import dev.wirecord.annotation.KafkaValue;
import dev.wirecord.annotation.MessageType;
import dev.wirecord.conversation.KafkaError;
import dev.wirecord.type.TaggedField;
import dev.wirecord.type.TaggedFields;
import java.math.BigDecimal;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

/** The expected JSON follows the type mapping in the manual, with single quotes for readability. */
class JavaTypesTest {

    enum Color {
        @KafkaCode(0)
        RED,
        @KafkaCode(5)
        BLUE,
        @KafkaUnknown
        OTHER
    }

    @KafkaValue
    record Sku(String value) {
        Sku {
            if (value.isEmpty()) {
                throw new IllegalArgumentException("sku must not be empty");
            }
        }
    }

    sealed interface Payment {
        @KafkaCode(0)
        record Card(String token) implements Payment {}

        @KafkaCode(1)
        record Cash() implements Payment {}

        @KafkaUnknown
        record Other(TaggedFields fields) implements Payment {}
    }

    static final class Uris {
        static String toWire(URI uri) {
            return uri.toString();
        }

        static URI fromWire(String text) {
            return URI.create(text);
        }
    }

    @KafkaMessage(type = MessageType.DATA, versions = "0", flexible = "0+")
    record Paint(Color color) {}

    @KafkaMessage(type = MessageType.DATA, versions = "0", flexible = "0+")
    record Codes(List<Color> list, Optional<Color> optional, Map<Color, KafkaError> map) {}

    @KafkaMessage(type = MessageType.DATA, versions = "0", flexible = "0+")
    record Times(Instant at, Duration timeout, LocalDate day) {}

    @KafkaMessage(type = MessageType.DATA, versions = "0", flexible = "0+")
    record Scalars(BigDecimal amount, long offset, UUID id, boolean open) {}

    @KafkaMessage(type = MessageType.DATA, versions = "0", flexible = "0+")
    record Ratios(double wide, float narrow) {}

    @KafkaMessage(type = MessageType.DATA, versions = "0", flexible = "0+")
    record Replica(
            Optional<String> rack,
            OptionalInt lag,
            @KafkaField(absent = "-1") OptionalInt epoch) {}

    @KafkaMessage(type = MessageType.DATA, versions = "0", flexible = "0+")
    record Cart(Map<Sku, Integer> items, Set<String> labels) {}

    @KafkaMessage(type = MessageType.DATA, versions = "0", flexible = "0+")
    record Bill(Payment payment) {}

    @KafkaMessage(type = MessageType.DATA, versions = "0", flexible = "0+")
    record Link(@KafkaField(adapter = Uris.class) URI target) {}

    @KafkaMessage(type = MessageType.DATA, versions = "0", flexible = "0+")
    record Tip(@KafkaField(tag = 1) int cents, TaggedFields unknown) {
        @KafkaRetired
        record Retired(@KafkaField(tag = 0) int discount) {}
    }

    @KafkaMessage(type = MessageType.DATA, versions = "0", flexible = "0+")
    record Contact(int id, int count) {
        @KafkaRetired
        record Retired(@KafkaField(after = "id") String fax) {}
    }

    private static final TaggedFields UNKNOWN = TaggedFields.of(new TaggedField(9, ByteBuffer.wrap(new byte[] {1, 0})));

    @Test
    void convertsEnumsByCodeOrName() {
        Codes codes =
                new Codes(List.of(Color.BLUE), Optional.of(Color.RED), Map.of(Color.BLUE, KafkaError.INVALID_REQUEST));
        String named = "{'list':['BLUE'],'optional':{'value':'RED'},'map':[{'key':'BLUE','value':'INVALID_REQUEST'}]}";
        assertConverts(Codes.class, codes, "{'list':[5],'optional':{'value':0},'map':[{'key':5,'value':42}]}");
        assertEquals(json(named), WirecordJson.of(Codes.class).withEnumNames().toJson(codes, 0));
        assertEquals(codes, read(Codes.class, named));
    }

    @Test
    void withEnumNamesLeavesTheOriginalUnchanged() {
        WirecordJson<Paint> plain = WirecordJson.of(Paint.class);
        assertEquals(json("{'color':'BLUE'}"), plain.withEnumNames().toJson(new Paint(Color.BLUE), 0));
        assertEquals(json("{'color':5}"), plain.toJson(new Paint(Color.BLUE), 0));
    }

    @Test
    void onlyAnUnknownCodeReadsAsTheFallback() {
        assertEquals(new Paint(Color.OTHER), read(Paint.class, "{'color':9}"));
        assertRejects("color", "RED, BLUE", () -> read(Paint.class, "{'color':'GREEN'}"));
        assertRejects("color", "OTHER", () -> WirecordJson.of(Paint.class).toJson(new Paint(Color.OTHER), 0));
    }

    @Test
    void convertsTimes() {
        assertConverts(
                Times.class,
                new Times(Instant.ofEpochSecond(-2), Duration.ofMinutes(1), LocalDate.of(1971, 1, 1)),
                "{'at':-2000,'timeout':60000,'day':365}");
    }

    @Test
    void convertsScalarsExactly() {
        assertConverts(
                Scalars.class,
                new Scalars(new BigDecimal("19.99"), Long.MAX_VALUE, new UUID(0, 1), true),
                "{'amount':{'scale':2,'unscaled':'B88='},'offset':9223372036854775807,"
                        + "'id':'AAAAAAAAAAAAAAAAAAAAAQ','open':true}");
    }

    @Test
    void convertsSpecialFloatingPointValues() {
        assertConverts(
                Ratios.class, new Ratios(Double.NaN, Float.NEGATIVE_INFINITY), "{'wide':'NaN','narrow':'-Infinity'}");
        assertConverts(Ratios.class, new Ratios(-0.0, 0.5f), "{'wide':-0.0,'narrow':0.5}");
        assertRejects("narrow", "float", () -> read(Ratios.class, "{'wide':0,'narrow':1e300}"));
    }

    @Test
    void convertsOptionals() {
        assertConverts(
                Replica.class,
                new Replica(Optional.of("a"), OptionalInt.of(7), OptionalInt.of(5)),
                "{'rack':'a','lag':{'value':7},'epoch':5}");
        assertConverts(
                Replica.class,
                new Replica(Optional.empty(), OptionalInt.empty(), OptionalInt.empty()),
                "{'rack':null,'lag':null,'epoch':-1}");
    }

    @Test
    void convertsSetsMapsAndWrappers() {
        assertConverts(
                Cart.class,
                new Cart(Map.of(new Sku("a"), 1), Set.of("y", "x")),
                "{'items':[{'key':'a','value':1}],'labels':['x','y']}");
        assertRejects("labels", "duplicate", () -> read(Cart.class, "{'items':[],'labels':['x','x']}"));
    }

    @Test
    void wrapperExceptionBecomesTheCause() {
        WirecordJsonException error = assertRejects(
                "items[0].key",
                "sku must not be empty",
                () -> read(Cart.class, "{'items':[{'key':'','value':1}],'labels':[]}"));
        assertInstanceOf(IllegalArgumentException.class, error.getCause());
    }

    @Test
    void convertsSealedInterfaces() {
        assertConverts(Bill.class, new Bill(new Payment.Card("t")), "{'payment':{'card':{'token':'t'}}}");
        assertConverts(Bill.class, new Bill(new Payment.Cash()), "{'payment':{'cash':{}}}");
        assertRejects("payment", "case", () -> read(Bill.class, "{'payment':{'cash':{},'card':{'token':''}}}"));
    }

    @Test
    void unknownCaseSurvives() {
        assertConverts(
                Bill.class, new Bill(new Payment.Other(UNKNOWN)), "{'payment':{'_unknownTaggedFields':{'9':'AQA='}}}");
        assertRejects("payment", "case", () -> read(Bill.class, "{'payment':{}}"));
    }

    @Test
    void convertsWithAdapters() {
        assertConverts(Link.class, new Link(URI.create("urn:a")), "{'target':'urn:a'}");
        assertRejects(
                "target",
                assertThrows(URISyntaxException.class, () -> new URI("a b")).getReason(),
                () -> read(Link.class, "{'target':'a b'}"));
    }

    @Test
    void omitsDefaultAndRetiredTagsButKeepsUnknownOnes() {
        assertConverts(Tip.class, new Tip(0, TaggedFields.EMPTY), "{}");
        assertEquals(
                json("{'cents':3,'_unknownTaggedFields':{'9':'AQA='}}"),
                WirecordJson.of(Tip.class).toJson(new Tip(3, UNKNOWN), 0));
        assertEquals(new Tip(3, TaggedFields.EMPTY), read(Tip.class, "{'discount':50,'cents':3}"));
    }

    @Test
    void writesTheDefaultOfAnUntaggedRetiredFieldAndDoesNotRequireIt() {
        assertConverts(Contact.class, new Contact(7, 2), "{'id':7,'fax':'','count':2}");
        assertEquals(new Contact(7, 2), read(Contact.class, "{'id':7,'fax':'5','count':2}"));
        assertEquals(new Contact(7, 2), read(Contact.class, "{'id':7,'count':2}"));
    }

    private static <T> void assertConverts(Class<T> type, T value, String expected) {
        assertEquals(json(expected), WirecordJson.of(type).toJson(value, 0));
        assertEquals(value, read(type, expected));
    }

    private static WirecordJsonException assertRejects(String path, String reason, Executable conversion) {
        WirecordJsonException error = assertThrows(WirecordJsonException.class, conversion);
        assertEquals(Optional.of(path), error.fieldPath());
        assertTrue(String.valueOf(error.getMessage()).contains(reason), error.getMessage());
        return error;
    }

    private static <T> T read(Class<T> type, String text) {
        return WirecordJson.of(type).fromJson(json(text), 0);
    }

    private static String json(String text) {
        return text.replace('\'', '"');
    }
}
