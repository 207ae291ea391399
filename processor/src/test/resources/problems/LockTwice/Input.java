package org.example;

import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.MessageType;

class Input {

    @KafkaMessage(apiKey = 1000, versions = "0-4")
    record QuotaRequest(int size) {}
 // ^ [LockTwice] Line 5 of wire.lock is a duplicate of org.example.Input.QuotaRequest, probably from a merge. Keep the one that covers all released versions.
}
