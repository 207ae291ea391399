package dev.wirecord.serde;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.wirecord.serde.MigrationPageTest.Cart;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.errors.SerializationException;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.serialization.Deserializer;
import org.junit.jupiter.api.Test;

/** Runs the manual's wrapper for topics in which an empty value means null. */
class EmptyValuesTest {

    public static class EmptyAsNull<T> implements Deserializer<T> {
        private final Deserializer<T> delegate = new WirecordDeserializer<>();

        @Override
        public void configure(Map<String, ?> configs, boolean isKey) {
            delegate.configure(configs, isKey);
        }

        @Override
        public T deserialize(String topic, byte[] data) {
            return deserialize(topic, null, data);
        }

        @Override
        public T deserialize(String topic, Headers headers, byte[] data) {
            return data == null || data.length == 0 ? null : delegate.deserialize(topic, headers, data);
        }

        @Override
        public void close() {
            delegate.close();
        }
    }

    @Test
    void anEmptyValueIsAnErrorDespiteAFallback() {
        try (Deserializer<Cart> deserializer = new WirecordDeserializer<>()) {
            deserializer.configure(MigrationPageTest.step2Configs(), false);

            assertThrows(SerializationException.class, () -> deserializer.deserialize("carts", new byte[0]));
        }
    }

    @Test
    void theWrapperChangesOnlyEmptyValues() {
        Cart cart = new Cart("ann", List.of());
        byte[] wirecord = WirecordSerializer.of(Cart.class).serialize("carts", cart);
        byte[] json = "{\"customer\":\"ann\",\"items\":[]}".getBytes(UTF_8);
        Headers otherEvent = new RecordHeaders().add("wirecord.value.type", "Order".getBytes(UTF_8));
        Map<String, Object> configs = MigrationPageTest.step2Configs();
        configs.put("wirecord.value.type.header", true);
        try (Deserializer<Cart> wrapper = new EmptyAsNull<>()) {
            wrapper.configure(configs, false);

            assertNull(wrapper.deserialize("carts", null));
            assertNull(wrapper.deserialize("carts", new byte[0]));
            assertNull(wrapper.deserialize("carts", new RecordHeaders(), ByteBuffer.allocate(0)));
            assertEquals(cart, wrapper.deserialize("carts", wirecord));
            assertEquals(cart, wrapper.deserialize("carts", json));
            // It has no type id, so the header decides.
            byte[] withoutId = {0, 1, 0};
            assertThrows(SerializationException.class, () -> wrapper.deserialize("carts", otherEvent, withoutId));
        }
    }
}
