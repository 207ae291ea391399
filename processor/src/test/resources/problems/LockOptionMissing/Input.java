package org.example;

import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.MessageType;

class Input {

    @KafkaMessage(type = MessageType.DATA, versions = "0-1")
    record Quota(int size) {}
 // ^ [LockOptionMissing] wirecord.lock.mode is "check", but no wire lock is configured. Pass `-Awirecord.lock=<file>`.
}
