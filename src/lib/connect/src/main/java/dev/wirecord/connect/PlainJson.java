package dev.wirecord.connect;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.connect.data.Struct;
import org.jspecify.annotations.Nullable;

/** Writes a connector's own records, such as heartbeats, as JSON without a schema. */
final class PlainJson {

    // Not JsonConverter, which is another plugin, and may be missing from this one's class loader.
    private static final ObjectMapper MAPPER = new ObjectMapper();

    private PlainJson() {}

    static byte[] write(Object value) {
        try {
            return MAPPER.writeValueAsBytes(withoutStructs(value));
        } catch (JsonProcessingException e) {
            throw new IllegalArgumentException(e.getOriginalMessage(), e);
        }
    }

    private static @Nullable Object withoutStructs(@Nullable Object value) {
        Map<String, @Nullable Object> members = new LinkedHashMap<>();
        if (value instanceof Struct struct) {
            struct.schema()
                    .fields()
                    .forEach(
                            field -> members.put(field.name(), withoutStructs(struct.getWithoutDefault(field.name()))));
            return members;
        }
        if (value instanceof Map<?, ?> map) {
            map.forEach((key, member) -> members.put(String.valueOf(key), withoutStructs(member)));
            return members;
        }
        return value instanceof List<?> list
                ? list.stream().map(PlainJson::withoutStructs).toList()
                : value;
    }
}
