package org.example;

import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.MessageType;

class Input {

    @KafkaMessage(apiKey = 1000, versions = "0-4")
    record QuotaRequest(int size) {}
 // ^ [LockEncoding] wire.lock is not valid UTF-8. Restore the file from version control, or save it as UTF-8.
}
