package org.example;

import dev.wirecord.annotation.KafkaField;
import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.MessageType;

class Input {
    @KafkaMessage(type = MessageType.DATA, versions = "0")
    record Quota(
            @KafkaField(defaultValue = "a\ud83d") String unpaired,
    //                                 ^ [DefaultUnencodable] The default of unpaired has an unpaired surrogate, which is encoded as "?". For a new field, change `defaultValue`. If the field is already released, set it explicitly, and add `@SuppressWarnings("wirecord")`.
            @KafkaField(defaultValue = "a\ud83d\ude00") String paired) {}
}
