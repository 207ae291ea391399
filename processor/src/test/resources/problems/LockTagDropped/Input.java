package org.example;

import dev.wirecord.annotation.*;

class Input {

    @KafkaMessage(type = MessageType.DATA, versions = "1", flexible = "0+")
    record Order(
 // ^ [LockOutOfDate] The wire lock src/test/resources/problems/LockTagDropped/wire.lock is out of date for org.example.Input.Order. Run a clean build in the default mode, `update`, and commit the file.
            int count,
            @KafkaField(tag = 0)
            String note) {}
            //     ^ note [LockTagDropped] note is a new tagged field, but released programs have no TaggedFields in Order, so they drop it when they read a value and write it again. Upgrade such programs before you set it. Also add `TaggedFields unknown` to Order, so that this release keeps the fields of later ones.
}
