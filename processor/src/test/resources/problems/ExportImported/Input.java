package org.example;

import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.MessageType;

class Input {

    @KafkaMessage(type = MessageType.DATA, versions = "0")
    record Quota(int size) {}
 // ^ [ExportImported] The export directory src/test/resources/problems/ExportImported is also an input of @KafkaSchemas. Pass another directory to `-Awirecord.export`.
}
