package org.example;

import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.MessageType;

class Input {

    @KafkaMessage(type = MessageType.DATA, versions = "0")
    record Quota(int size) {}
 // ^ [ExportDirectory] Schemas cannot be exported to src/test/resources/problems/ExportDirectory/options: src/test/resources/problems/ExportDirectory/options is not a directory. Check that `-Awirecord.export=<directory>` names a writable directory.
}
