package com.example;

import java.util.function.BiConsumer;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.stereotype.Component;
import tools.jackson.databind.json.JsonMapper;

/** Publishes the JSON body of a request, as a REST controller would. */
@Component
class OrderApi implements BiConsumer<String, String> {

    private final JsonMapper mapper;
    private final KafkaTemplate<String, Object> template;

    OrderApi(JsonMapper mapper, KafkaTemplate<String, Object> template) {
        this.mapper = mapper;
        this.template = template;
    }

    @Override
    public void accept(String path, String body) {
        String key = mapper.readTree(body).get("id").asString();
        Class<? extends OrderEvent> type = path.equals("/place") ? OrderEvent.Placed.class : OrderEvent.Cancelled.class;
        template.send("orders", key, mapper.readValue(body, type)).join();
    }
}
