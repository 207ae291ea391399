package org.example;

import dev.wirecord.annotation.*;

class Input {

    @KafkaEvent
    record Order(
 // ^ [LockOutOfDate] The wire lock src/test/resources/problems/LockTagDropped/wire.lock is out of date for org.example.Input.Order. Run a clean build with `-Awirecord.lock.mode=update`, and commit the file.
            int count,
            @KafkaField(tag = 0)
            String note) {}
            //     ^ note [LockTagDropped] note is a new tag, but Order was locked without TaggedFields, so released programs that rewrite values drop it. If there are such programs, upgrade them before you set it, and add `TaggedFields unknown` to Order, which keeps its bytes.
}
