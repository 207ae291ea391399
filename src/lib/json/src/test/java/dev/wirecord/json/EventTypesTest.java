package dev.wirecord.json;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.annotation.KafkaField;
import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.MessageType;
import dev.wirecord.type.LongText;
import dev.wirecord.type.OpenEnum;
import java.time.DayOfWeek;
import java.time.OffsetDateTime;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** The JSON of the types that event records have, with single quotes for readability. */
class EventTypesTest {

    @KafkaMessage(type = MessageType.DATA, versions = "0")
    record Event(
            Long order_id,
            @KafkaField(nullable = "0+") @Nullable Integer count,
            OpenEnum<DayOfWeek> day,
            OffsetDateTime at) {}

    @KafkaMessage(type = MessageType.DATA, versions = "0", flexible = "0+")
    record Article(
            @KafkaField(adapter = LongText.class) String body,
            @KafkaField(adapter = LongText.class, tag = 0) List<String> notes) {}

    private final WirecordJson<Article> articles = WirecordJson.of(Article.class);

    @Test
    void theJsonHasWireValues() {
        assertJson(
                "{'orderId':7,'count':null,'day':'SOMEDAY','at':{'seconds':1,'nanos':2,'offsetSeconds':3600}}",
                WirecordJson.of(Event.class),
                new Event(
                        7L,
                        null,
                        OpenEnum.unknown("SOMEDAY"),
                        OffsetDateTime.parse("1970-01-01T01:00:01.000000002+01:00")));
    }

    @Test
    void longTextIsText() {
        String text = "\u00e4".repeat(40_000);

        assertJson("{'body':'" + text + "','notes':['YQ==']}", articles, new Article(text, List.of("YQ==")));
    }

    @Test
    void longTextRejectsOtherJson() {
        WirecordJsonException number =
                assertThrows(WirecordJsonException.class, () -> articles.fromJson("{\"body\":7}", 0));
        WirecordJsonException half =
                assertThrows(WirecordJsonException.class, () -> articles.fromJson("{\"body\":\"\\ud800\"}", 0));

        assertEquals("Article v0, body: found the number 7, expected a string", number.getMessage());
        assertTrue(String.valueOf(half.getMessage()).contains("surrogate"), half.getMessage());
    }

    private static <T> void assertJson(String expected, WirecordJson<T> json, T value) {
        assertEquals(expected.replace('\'', '"'), json.toJson(value, 0));
        assertEquals(value, json.fromJson(expected.replace('\'', '"'), 0));
    }
}
