package org.example;

import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.MessageType;

class Input {

    @KafkaMessage(apiKey = 1000, versions = "0-4")
    record QuotaRequest(int size) {}
 // ^ [LockFile] The wire lock src/test/resources/problems/LockFile cannot be read: it is a directory. Check that it is a file in an existing directory, that the build has permission to access both, and that the disk is not full.
}
