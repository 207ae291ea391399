package org.example;

import dev.wirecord.annotation.*;

class Input {

    @KafkaMessage(type = MessageType.DATA, versions = "0-1", flexible = "0+")
    record Order(
 // ^ [LockOutOfDate] The wire lock src/test/resources/problems/LockTagRestored/wire.lock is out of date for org.example.Input.Order. Run a clean build in the default mode, `update`, and commit the file.
            @KafkaField(tag = 0) long tip) {}
            //                        ^ note [LockTagRestored] tip takes back its retired tag 0, and reads the values that were stored before it was retired. Releases that have it retired still drop it.
}
