package com.example;

import dev.wirecord.serde.FallbackFormat;
import dev.wirecord.serde.WirecordDeserializer;
import dev.wirecord.serde.WirecordSerde;
import io.micronaut.configuration.kafka.serde.JsonSerdeRegistry;
import io.micronaut.configuration.kafka.serde.SerdeRegistry;
import jakarta.inject.Singleton;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;

@Singleton
record OrderSerdes(JsonSerdeRegistry json) implements SerdeRegistry {
    @Override
    public <T> Serde<T> getSerde(Class<T> type) {
        if (type != Order.class) {
            return null;
        }
        return Serdes.serdeFrom(
                WirecordSerde.of(type).serializer(), // Until step 3: json.getSerializer(type)
                WirecordDeserializer.of(type).withFallback(FallbackFormat.JSON, json.getDeserializer(type)));
    }

    @Override
    public int getOrder() {
        return -1; // Otherwise the JSON registry may come first.
    }
}
