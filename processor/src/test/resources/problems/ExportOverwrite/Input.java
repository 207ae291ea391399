package org.example;

import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.MessageType;

class Input {

    @KafkaMessage(type = MessageType.DATA, versions = "0")
    record Quota(int size) {}
 // ^ [ExportOverwrite] Quota.json in src/test/resources/problems/ExportOverwrite was not written by the export, or was edited since. Delete the file, or pass another directory to `-Awirecord.export`.
}
