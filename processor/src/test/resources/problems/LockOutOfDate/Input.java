package org.example;

import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.MessageType;

class Input {

    @KafkaMessage(type = MessageType.DATA, versions = "0-1")
    //                                                ^ note [LockVersionNew] Version 1 of Quota is new, and released programs reject it. Upgrade all readers before you set a field that needs it, or raise the version that writers use.
    record Quota(int size) {}
 // ^ [LockOutOfDate] The wire lock src/test/resources/problems/LockOutOfDate/wire.lock is out of date for org.example.Input.Quota. Run a clean build in the default mode, `update`, and commit the file.
}
