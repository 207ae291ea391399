package org.example;

import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.MessageType;

class Input {

    @KafkaMessage(type = MessageType.DATA, versions = "0-1")
    record Quota(int size) {}
 // ^ [LockOptionMissing] wirecord.lock.mode is "check", but this compilation has no wire lock, because it is not that of a Maven or Gradle module's main sources. Pass `-Awirecord.lock=<file>`.
}
