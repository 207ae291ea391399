package dev.wirecord.json;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.JsonTypeInfo.As;
import com.fasterxml.jackson.annotation.JsonTypeName;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import com.fasterxml.jackson.databind.annotation.JsonNaming;
import dev.wirecord.annotation.KafkaEvent;
import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.codec.MessageCodec;
import java.math.BigInteger;
import java.util.Date;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The JSON that Jackson writes for a class gives the bytes of its codec. */
@SuppressWarnings({"wirecord", "JavaUtilDate"}) // These classes have no wire lock.
class JacksonBeansTest {

    @KafkaEvent(byName = false)
    static class Names {
        boolean isGift = true;
        String eTag = "e";
        public String xAxis = "x";
        public Date day = new Date(5);
        public BigInteger block = BigInteger.TEN.pow(30);

        @JsonProperty("ref")
        String id = "17";

        public boolean isGift() {
            return isGift;
        }

        public String getETag() {
            return eTag;
        }

        public String getXAxis() {
            return xAxis;
        }
    }

    @KafkaEvent(byName = true)
    @JsonNaming(PropertyNamingStrategies.SnakeCaseStrategy.class)
    @tools.jackson.databind.annotation.JsonNaming(
            tools.jackson.databind.PropertyNamingStrategies.SnakeCaseStrategy.class)
    static class Snake {
        public String orderID2 = "17";
        public int lineCount = 2;
    }

    @JsonTypeInfo(use = JsonTypeInfo.Id.NAME)
    static class Named {
        public String id = "17";
    }

    @KafkaEvent(byName = false)
    static class Unlisted extends Named {}

    @KafkaEvent(byName = false)
    @JsonTypeName("renamed")
    static class Renamed extends Named {}

    @JsonTypeInfo(use = JsonTypeInfo.Id.MINIMAL_CLASS)
    interface Minimal {}

    @KafkaEvent(byName = false)
    static class Relative implements Minimal {
        public String id = "17";
    }

    @KafkaEvent(byName = false)
    @JsonTypeInfo(use = JsonTypeInfo.Id.CLASS, include = As.WRAPPER_OBJECT)
    static class Wrapper {
        public List<Renamed> parts = List.of(new Renamed());
    }

    @KafkaEvent(byName = true)
    @JsonTypeInfo(use = JsonTypeInfo.Id.NAME, include = As.EXISTING_PROPERTY, property = "type")
    @JsonSubTypes({
        @JsonSubTypes.Type(value = PlacedEvent.class, name = "ORDER_PLACED"),
        @JsonSubTypes.Type(value = PaidEvent.class, name = "ORDER_PAID")
    })
    abstract static sealed class BaseEvent {
        public String id = "17";
    }

    static final class PlacedEvent extends BaseEvent {
        public final String type = "ORDER_PLACED";
    }

    static final class PaidEvent extends BaseEvent {
        public String getType() {
            return "ORDER_PAID";
        }
    }

    static Stream<Object> values() {
        return Stream.of(
                new Names(),
                new Snake(),
                new Unlisted(),
                new Renamed(),
                new Relative(),
                new Wrapper(),
                new PlacedEvent(),
                new PaidEvent());
    }

    @ParameterizedTest
    @MethodSource("values")
    void readsWhatJackson2And3Write(Object value) throws JsonProcessingException {
        Class<?> type = value instanceof BaseEvent ? BaseEvent.class : value.getClass();

        assertRead(type, value, new ObjectMapper().writeValueAsString(value));
        assertRead(type, value, new tools.jackson.databind.ObjectMapper().writeValueAsString(value));
    }

    @Test
    void rejectsTheTypeIdOfAnotherClass() {
        assertRejected(Unlisted.class, "{'@type':'renamed','id':'17'}");
    }

    @Test
    void rejectsTwoValuesForOneField() {
        assertRejected(Snake.class, "{'line_count':1,'lineCount':2}");
    }

    @Test
    void rejectsAFractionForABigInteger() {
        Names value = new Names();
        String json = "{'gift':true,'etag':'e','xAxis':'x','day':5,'ref':'17','block':%s}";

        assertRead(Names.class, value, json.formatted("1e30").replace('\'', '"'));
        assertRejected(Names.class, json.formatted("1.5"));
    }

    private static <T> void assertRead(Class<T> type, Object value, String json) {
        MessageCodec<T> codec = CodecRegistry.load().codec(type);

        assertArrayEquals(
                codec.encodeWithVersion(type.cast(value), 1),
                SchemaJson.of(codec.schema()).fromJson(json, 1),
                json);
    }

    private static void assertRejected(Class<?> type, String json) {
        SchemaJson converter = SchemaJson.of(CodecRegistry.load().codec(type).schema());

        assertThrows(WirecordJsonException.class, () -> converter.fromJson(json.replace('\'', '"'), 1));
    }
}
