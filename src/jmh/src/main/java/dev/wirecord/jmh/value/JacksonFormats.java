package dev.wirecord.jmh.value;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.datatype.jsr310.JavaTimeModule;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.function.Function;
import java.util.function.Supplier;

/** Jackson databind as a topic's serde. It omits nulls, and writes times as ISO 8601 text. */
final class JacksonFormats {

    static final JsonMapper MAPPER = JsonMapper.builder()
            .addModule(new JavaTimeModule())
            .disable(SerializationFeature.WRITE_DATES_AS_TIMESTAMPS)
            .defaultPropertyInclusion(
                    JsonInclude.Value.construct(JsonInclude.Include.NON_NULL, JsonInclude.Include.ALWAYS))
            .build();

    private JacksonFormats() {}

    static <T> Format<T> of(Supplier<?> values, Class<T> type) {
        return of(values, type, MAPPER.readerFor(type), Function.identity());
    }

    /** Returns a format whose reader has a class with some of the writer's properties. */
    static <T, C> Format<T> ofCopy(Supplier<?> values, Class<T> type, Class<C> copy, Function<T, C> expected) {
        return of(
                values,
                type,
                MAPPER.readerFor(copy).without(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES),
                expected);
    }

    private static <T> Format<T> of(Supplier<?> values, Class<T> type, ObjectReader reader, Function<T, ?> expected) {
        return new Format<>(
                values,
                type,
                (topic, value) -> write(value),
                (InPlaceDeserializer<Object>) (bytes, offset, length) -> read(reader, bytes, offset, length),
                expected);
    }

    static byte[] write(Object value) {
        try {
            return MAPPER.writeValueAsBytes(value);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Object read(ObjectReader reader, byte[] bytes, int offset, int length) {
        try {
            return reader.readValue(bytes, offset, length);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
