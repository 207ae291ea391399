package org.example;

import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.MessageType;

class Input {

    @KafkaMessage(type = MessageType.DATA, versions = "0-1")
    record Quota(int size) {}
 // ^ [LockMode] wirecord.lock.mode must be "update", "check" or "compare", but was "verify". Correct the option, or remove it.
}
