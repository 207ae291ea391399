package org.example;

import dev.wirecord.annotation.*;
import java.util.*;

class Input {

    @KafkaMessage(apiKey = 900, type = MessageType.REQUEST, versions = "0-1", flexible = "0+")
    record PurgeRequest(
            @KafkaField(tag = 0, tagged = "0+", defaultValue = "orders", entityType = EntityType.TOPIC_NAME) String topic,
    //                                                         ^ note [EntityDefault] If a request omits topic, the handler reads its default "orders", but `Filter.authorize` does not see that name. Check the name in the handler, and add `@SuppressWarnings("wirecord")`. If the field is not released yet, you can instead remove `defaultValue`.
            @KafkaField(versions = "1+", defaultValue = "orders", entityType = EntityType.TOPIC_NAME) String added,
    //                                                  ^ note [EntityDefault] If a request omits added, the handler reads its default "orders", but `Filter.authorize` does not see that name. Check the name in the handler, and add `@SuppressWarnings("wirecord")`. If the field is not released yet, you can instead remove `defaultValue`.
            @KafkaField(defaultValue = "orders", entityType = EntityType.TOPIC_NAME) String alwaysPresent,
            @KafkaField(versions = "1+", defaultValue = "orders") String unmarked,
            @KafkaField(versions = "1+", entityType = EntityType.TOPIC_NAME) String empty,
            @KafkaField(versions = "1+", entityType = EntityType.TOPIC_NAME) Optional<String> optional,
            @SuppressWarnings("wirecord") @KafkaField(versions = "1+", defaultValue = "orders", entityType = EntityType.TOPIC_NAME) String checked,
            @KafkaField(versions = "1+") Target target,
            @KafkaField(versions = "1+") List<Element> elements,
            @KafkaField(versions = "1+") Optional<Element> element) {}

    record Target(@KafkaField(defaultValue = "orders", entityType = EntityType.TOPIC_NAME) String topic) {}
    //                                       ^ note [EntityDefault] If a request omits topic, the handler reads its default "orders", but `Filter.authorize` does not see that name. Check the name in the handler, and add `@SuppressWarnings("wirecord")`. If the field is not released yet, you can instead remove `defaultValue`.

    record Element(@KafkaField(versions = "1+", defaultValue = "orders", entityType = EntityType.TOPIC_NAME) String topic) {}

    @KafkaMessage(type = MessageType.DATA, versions = "0-1")
    record Purged(@KafkaField(versions = "1+", defaultValue = "orders", entityType = EntityType.TOPIC_NAME) String topic) {}
}
