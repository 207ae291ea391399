package org.example;

import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.MessageType;

class Input {

    @KafkaMessage(type = MessageType.DATA, versions = "0")
    record Quota(int size) {}
 // ^ note [ExportSkipped] No schemas are exported, because src/test/resources/problems/ExportSkipped holds the export of dev.wirecord.frame.RequestHeader from the class path. To export these messages, pass another directory to `-Awirecord.export`.
}
