package com.example;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.wirecord.json.WirecordJackson2Module;
import io.quarkus.jackson.ObjectMapperCustomizer;
import jakarta.inject.Singleton;

@Singleton
class JsonConfig implements ObjectMapperCustomizer {
    @Override
    public void customize(ObjectMapper mapper) {
        mapper.registerModule(new WirecordJackson2Module());
    }
}
