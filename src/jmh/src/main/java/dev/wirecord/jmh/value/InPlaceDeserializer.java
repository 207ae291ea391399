package dev.wirecord.jmh.value;

import java.nio.ByteBuffer;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.serialization.Deserializer;

/** A peer's deserializer that reads a consumer's buffer without the copy that Kafka's default method makes. */
interface InPlaceDeserializer<T> extends Deserializer<T> {

    T read(byte[] bytes, int offset, int length);

    @Override
    default T deserialize(String topic, byte[] data) {
        return read(data, 0, data.length);
    }

    @Override
    default T deserialize(String topic, Headers headers, ByteBuffer data) {
        return read(data.array(), data.arrayOffset() + data.position(), data.remaining());
    }
}
