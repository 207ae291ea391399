package org.example;

import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.MessageType;

class Input {

    @KafkaMessage(type = MessageType.DATA, versions = "0-1")
    record Quota(int size) {}
 // ^ [LockOutOfDate] The wire lock src/test/resources/problems/LockOutOfDate/wire.lock is out of date for org.example.Input.Quota. Compile without `-Awirecord.lock.mode=check`, and commit the file.
}
