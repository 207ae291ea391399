package org.example;

import dev.wirecord.annotation.*;

class Input {

    @KafkaMessage(type = MessageType.DATA, versions = "0-1", flexible = "0+")
    record Order(
 // ^ [LockOutOfDate] The wire lock src/test/resources/problems/LockRenamed/wire.lock is out of date for org.example.Input.Order. Run a clean build with `-Awirecord.lock.mode=update`, and commit the file.
            String phone) {}
            //     ^ note [LockRenamed] Field Email is now Phone, and reads what was stored under the old name. If it is a replacement and not a rename, revert this edit in wire.lock (if it is already merged, see "Undo a merged edit" in the manual's lock.md) and add a new field instead.
}
