package org.example;

import dev.wirecord.annotation.*;

class Input {

    @KafkaMessage(type = MessageType.DATA, name = "Order", versions = "0-1", flexible = "0+")
    record Purchase(String email) {}
 // ^ note [LockRenamed] Message org.example.Input.Order is now org.example.Input.Purchase, and reads what was stored under the old name. If it is a replacement and not a rename, revert this edit in wire.lock (if it is already merged, see "Undo a merged edit" in the manual's lock.md) and use Order neither as its class name nor as its `name`.
}
