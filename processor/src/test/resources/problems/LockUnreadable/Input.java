package org.example;

import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.MessageType;

class Input {

    @KafkaMessage(apiKey = 1000, versions = "0-4")
    record QuotaRequest(int size) {}
 // ^ [LockUnreadable] Line 3 of wire.lock is malformed: "Size int32". If a newer release of Wirecord wrote the file, upgrade Wirecord. Otherwise correct the line, or restore the file from version control.
}
