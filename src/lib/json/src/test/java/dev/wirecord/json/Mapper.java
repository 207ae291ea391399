package dev.wirecord.json;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.google.gson.Gson;
import java.io.UncheckedIOException;

/** A JSON library in one configuration. */
interface Mapper {

    String write(Object value);

    <T> T read(String json, Class<T> type);

    default <T> T copy(Object value, Class<T> type) {
        return read(write(value), type);
    }

    /** Wraps Jackson 2, which then ignores unknown properties as it does in Spring. */
    static Mapper of(ObjectMapper mapper) {
        mapper.disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES);
        return new Mapper() {
            @Override
            public String write(Object value) {
                try {
                    return mapper.writeValueAsString(value);
                } catch (JsonProcessingException e) {
                    throw new UncheckedIOException(e);
                }
            }

            @Override
            public <T> T read(String json, Class<T> type) {
                try {
                    return mapper.readValue(json, type);
                } catch (JsonProcessingException e) {
                    throw new UncheckedIOException(e);
                }
            }
        };
    }

    static Mapper of(tools.jackson.databind.ObjectMapper mapper) {
        return new Mapper() {
            @Override
            public String write(Object value) {
                return mapper.writeValueAsString(value);
            }

            @Override
            public <T> T read(String json, Class<T> type) {
                return mapper.readValue(json, type);
            }
        };
    }

    static Mapper of(Gson gson) {
        return new Mapper() {
            @Override
            public String write(Object value) {
                return gson.toJson(value);
            }

            @Override
            public <T> T read(String json, Class<T> type) {
                return gson.fromJson(json, type);
            }
        };
    }
}
