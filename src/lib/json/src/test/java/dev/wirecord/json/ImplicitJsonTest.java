package dev.wirecord.json;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.wirecord.annotation.KafkaEvent;
import dev.wirecord.annotation.KafkaField;
import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.codec.MessageCodec;
import dev.wirecord.error.InvalidValueException;
import dev.wirecord.error.MalformedMessageException;
import dev.wirecord.support.Page;
import java.io.File;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.MonthDay;
import java.time.OffsetDateTime;
import java.time.OffsetTime;
import java.time.Period;
import java.time.Year;
import java.time.YearMonth;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;

/** Free-form JSON needs no adapter in an event by name. */
@SuppressWarnings("wirecord") // There is no wire lock.
class ImplicitJsonTest {

    @KafkaEvent(byName = true, typeId = false)
    record Implicit(Object any, Map<String, Object> labels, JsonNode node) {}

    @KafkaEvent(byName = true, typeId = false, adapters = AsJson.class)
    record Explicit(Object any, Map<String, Object> labels, JsonNode node) {}

    @KafkaEvent(byName = true, typeId = false)
    record Values(List<@Nullable Object> values) {}

    @KafkaEvent(byName = true, typeId = false)
    record AnyValues(Object values) {}

    @KafkaEvent(byName = true, typeId = false, adapters = AsJson.class)
    record Elements(List<Object> values) {}

    @KafkaEvent(byName = true, typeId = false)
    record Node2(JsonNode node) {}

    @KafkaEvent(byName = true, typeId = false)
    record Node3(tools.jackson.databind.JsonNode node) {}

    @KafkaEvent(byName = true, typeId = false)
    record ExplicitNode3(@KafkaField(adapter = AsJson.class) tools.jackson.databind.JsonNode node) {}

    record Point(int x) {}

    private static final ObjectMapper MAPPER = new ObjectMapper();

    static final class Beans {
        static Map<String, Object> toWire(Map<String, Object> map) {
            return MAPPER.convertValue(map, new TypeReference<>() {});
        }

        static Map<String, Object> fromWire(Map<String, Object> map) {
            return map;
        }
    }

    @KafkaEvent(byName = true, typeId = false, adapters = Beans.class)
    record Converted(Map<String, Object> labels) {}

    private static final CodecRegistry CODECS = CodecRegistry.load();
    private static final String JSON = "{\"b\":[1,5000000000,0.5,true,null,\"x\",18446744073709551616],\"a\":{}}";

    @Test
    void hasTheBytesOfAsJson() throws Exception {
        Implicit value = new Implicit(List.of(1), Map.of("a", 2.5), MAPPER.readTree(JSON));

        assertArrayEquals(encode(new Explicit(value.any(), value.labels(), value.node())), encode(value));
        assertEquals(value, decode(Implicit.class, value));
    }

    @Test
    void aListIsOneArrayUnlessItsElementsHaveAnAdapter() {
        Values values = new Values(Arrays.asList(1, null));

        assertTrue(text(values).endsWith("\11[1,null]"), text(values));
        assertEquals(values, decode(Values.class, values));
        assertTrue(text(new Elements(List.of(1, 2))).endsWith("\3\0021\0022"));
        assertThrows(MalformedMessageException.class, () -> decode(Values.class, new AnyValues("text")));
    }

    @Test
    void writesUuidsEnumsAndTimesAsJacksonDoes() {
        List<@Nullable Object> values = List.of(
                new UUID(1, 2),
                DayOfWeek.MONDAY,
                Instant.parse("2026-01-31T09:30:00.120Z"),
                LocalDate.parse("2026-01-31"),
                LocalTime.parse("09:30"),
                LocalDateTime.parse("2026-01-31T09:30"),
                OffsetTime.parse("09:30+01:00"),
                OffsetDateTime.parse("2026-01-31T09:30:00.5+01:00"),
                ZonedDateTime.parse("2026-01-31T09:30+01:00[Europe/Paris]"),
                Duration.ofMillis(1500),
                Period.ofDays(3));
        JsonMapper jackson = JsonMapper.shared();

        assertEquals(
                jackson.readValue(jackson.writeValueAsString(values), List.class),
                decode(Values.class, new Values(values)).values());
        assertThrows(InvalidValueException.class, () -> encode(new Elements(List.of(new UUID(1, 2)))));
    }

    @Test
    void aBeanNeedsTheAdapterOfTheManual() {
        Map<String, Object> labels = Map.of("at", new Point(3));

        String message = assertThrows(
                        InvalidValueException.class, () -> encode(new Implicit(1, labels, MAPPER.nullNode())))
                .toString();

        assertTrue(
                message.contains("labels") && message.contains("Point at $.at") && message.contains("convertValue"),
                message);
        assertEquals(
                Map.of("at", Map.of("x", 3)),
                decode(Implicit.class, new Converted(labels)).labels());
        assertTrue(Page.read("reference/events.md")
                .text()
                .contains("return MAPPER.convertValue(map, new TypeReference<>() {});"));
    }

    @Test
    void theNodesOfBothJacksonsHaveTheSameBytes() throws Exception {
        Node2 two = new Node2(MAPPER.readTree(JSON));
        Node3 three = new Node3(JsonMapper.shared().readTree(JSON));

        assertArrayEquals(encode(two), encode(three));
        assertArrayEquals(encode(two), encode(new ExplicitNode3(three.node())));
        assertEquals(three, decode(Node3.class, two));
        assertThrows(
                InvalidValueException.class,
                () -> encode(new Node3(JsonMapper.shared().missingNode())));
    }

    @Test
    void doesNotNeedJackson3() throws Exception {
        List<URL> urls = new ArrayList<>();
        for (String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
            if (!entry.contains("tools" + File.separator + "jackson")) {
                urls.add(Path.of(entry).toUri().toURL());
            }
        }
        try (URLClassLoader loader =
                new URLClassLoader(urls.toArray(URL[]::new), ClassLoader.getPlatformClassLoader())) {
            assertThrows(ClassNotFoundException.class, () -> loader.loadClass(JsonMapper.class.getName()));
            Object bytes = loader.loadClass(ImplicitJson.class.getName())
                    .getMethod("toWire", Object.class)
                    .invoke(null, List.of(1));
            assertEquals(
                    "[1]",
                    loader.loadClass(AsJson.class.getName())
                            .getMethod("nodeFromWire", ByteBuffer.class)
                            .invoke(null, bytes)
                            .toString());
        }
    }

    private static String text(Object value) {
        return new String(encode(value), java.nio.charset.StandardCharsets.ISO_8859_1);
    }

    @SuppressWarnings("unchecked") // The codec is that of the value's class.
    private static byte[] encode(Object value) {
        return ((MessageCodec<Object>) CODECS.codec(value.getClass())).encodeWithVersion(value, 1);
    }

    private static <T> T decode(Class<T> type, Object written) {
        return CODECS.codec(type).decodeWithVersion(encode(written));
    }

    @Test
    void theErrorForAPartialDateListsTheAcceptedTimeClasses() {
        for (Object value : List.of(Year.of(2027), YearMonth.of(2027, 1), MonthDay.of(1, 2))) {
            String error = assertThrows(IllegalArgumentException.class, () -> ImplicitJson.toWire(value))
                    .toString();

            assertTrue(error.contains(value.getClass().getName()), error);
            assertTrue(
                    error.contains("enum, Instant, LocalDate, LocalTime, LocalDateTime, OffsetTime, OffsetDateTime,"
                            + " ZonedDateTime, Duration, Period or null"),
                    error);
        }
    }
}
