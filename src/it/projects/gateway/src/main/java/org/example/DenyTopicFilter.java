package org.example;

import dev.wirecord.conversation.KafkaError;
import dev.wirecord.net.filter.Filter;
import dev.wirecord.schema.EntityType;

/** Keeps clients from one topic in every API, by name and by id, and hides it in listings. */
public final class DenyTopicFilter {

    private DenyTopicFilter() {}

    public static Filter of(String topic) {
        return Filter.authorize((type, name, context) -> type == EntityType.TOPIC_NAME && name.equals(topic)
                ? KafkaError.TOPIC_AUTHORIZATION_FAILED
                : KafkaError.NONE);
    }
}
