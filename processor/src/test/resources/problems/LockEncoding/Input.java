package org.example;

import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.MessageType;

class Input {

    @KafkaMessage(apiKey = 900, type = MessageType.REQUEST, versions = "0-4")
    record QuotaRequest(int size) {}
 // ^ [LockEncoding] Byte 9 of wire.lock, in line 2, is neither UTF-8 nor UTF-16. Correct it, or restore the file from version control.
}
