package org.example;

import dev.wirecord.annotation.KafkaField;
import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.MessageType;

class Input {
    @KafkaMessage(type = MessageType.DATA, versions = "0")
    record Quota(
            @KafkaField(defaultValue = "a\ud83d") String unpaired,
    //                                 ^ note [DefaultUnencodable] The default of unpaired has an unpaired surrogate, which is encoded as "?". Set the field explicitly. Change `defaultValue` only if the field is unreleased.
            @KafkaField(defaultValue = "a\ud83d\ude00") String paired) {}
}
