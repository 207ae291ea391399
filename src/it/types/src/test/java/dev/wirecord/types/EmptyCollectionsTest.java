package dev.wirecord.types;

import static dev.wirecord.types.Codecs.decode;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.wirecord.annotation.KafkaField;
import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.MessageType;
import java.lang.reflect.RecordComponent;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** A decoded collection with elements can be searched for null, so an empty one must allow that too. */
class EmptyCollectionsTest {

    record Item(int id) {}

    @KafkaMessage(type = MessageType.DATA, versions = "0-1", flexible = "0+")
    record Everything(
            @KafkaField(versions = "1+") List<String> strings,
            @KafkaField(versions = "1+") List<Integer> ints,
            @KafkaField(versions = "1+") List<Long> longs,
            @KafkaField(versions = "1+") List<Boolean> flags,
            @KafkaField(versions = "1+") List<UUID> ids,
            @KafkaField(versions = "1+") List<ByteBuffer> buffers,
            @KafkaField(versions = "1+") List<Item> items,
            @KafkaField(versions = "1+") List<BigDecimal> prices,
            @KafkaField(versions = "1+") List<Size> sizes,
            @KafkaField(versions = "1+") Collection<String> collection,
            @KafkaField(versions = "1+") Set<String> set,
            @KafkaField(versions = "1+") Set<Item> itemSet,
            @KafkaField(versions = "1+") Map<String, String> map,
            @KafkaField(tag = 0) List<String> tagged) {}

    @Test
    void emptyOnTheWire() throws ReflectiveOperationException {
        assertSearchable(decode(Everything.class, 1, "01".repeat(13) + "00"));
    }

    @Test
    void absentInTheVersion() throws ReflectiveOperationException {
        assertSearchable(decode(Everything.class, 0, "00"));
    }

    private static void assertSearchable(Everything decoded) throws ReflectiveOperationException {
        for (RecordComponent component : Everything.class.getRecordComponents()) {
            Object value = component.getAccessor().invoke(decoded);
            if (value instanceof Collection<?> elements) {
                assertFalse(elements.contains(null), component.getName());
                assertFalse(elements.containsAll(Collections.singleton(null)), component.getName());
                assertThrows(UnsupportedOperationException.class, elements::clear, component.getName());
            }
            if (value instanceof List<?> list) {
                assertEquals(-1, list.indexOf(null), component.getName());
                assertEquals(-1, list.subList(0, 0).lastIndexOf(null), component.getName());
            }
        }
        assertNull(decoded.map().get(null));
        assertFalse(decoded.map().containsKey(null));
        assertFalse(decoded.map().containsValue(null));
    }
}
