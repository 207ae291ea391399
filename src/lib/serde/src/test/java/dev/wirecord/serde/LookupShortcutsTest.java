package dev.wirecord.serde;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.codec.MessageCodec;
import java.util.Map;
import org.apache.kafka.common.errors.SerializationException;
import org.junit.jupiter.api.Test;

/** The caches and shortcuts that select a record's class must agree with a full search. */
class LookupShortcutsTest {

    /** More than a cache holds. */
    private static final int MANY = 10_001;

    private final ByTopic<String> mapping =
            new ByTopic<>(Map.of("sales", "Sale", "sales-retry", "Retry"), "Other", /* isKey= */ false);

    @Test
    void aTopicDoesNotGetTheCachedEntryOfARelatedTopic() {
        for (int pass = 0; pass < 2; pass++) {
            assertEquals("Retry", mapping.find("sales-retry-dlt", null));
            assertEquals("Retry", mapping.find("sales-retry", null));
            assertEquals("Sale", mapping.find("sales", null));
        }
    }

    @Test
    void findsTheEntryOfATopicAfterTheCacheIsFull() {
        for (int i = 0; i < MANY; i++) {
            assertEquals("Other", mapping.find("t" + i, null));
        }

        assertEquals("Sale", mapping.find("sales-dlt", null));
    }

    @Test
    void selectsANameAfterTheCacheIsFull() {
        for (int i = 0; i < MANY; i++) {
            String name = Integer.toString(i);

            assertEquals(name, mapping.select(name, () -> name));
        }
    }

    @Test
    void aTypeHeaderMustEqualTheWholeNameOfTheListedClass() {
        MessageCodec<Order> codec = CodecRegistry.load().codec(Order.class);
        ByTopic<MessageCodec<Order>> orders = ByTopic.forAll(codec).withTypeHeader(true);

        assertEquals(codec, TypeHeader.codec(orders, "orders", "Order", codec));
        assertThrows(SerializationException.class, () -> TypeHeader.codec(orders, "orders", "OrderLine", codec));
        assertThrows(SerializationException.class, () -> TypeHeader.codec(orders, "orders", "Ord", codec));
    }
}
