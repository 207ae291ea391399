package org.example;

import dev.wirecord.annotation.*;

class Input {

    @KafkaMessage(type = MessageType.DATA, versions = "0-1", flexible = "0+")
    record Order(
            Status status) {}
            //     ^ [LockNameNew] Constant PAID of status is new, but versions 0-1 were locked without a @KafkaUnknown fallback, so their readers reject it. To add it, add the line `"PAID"` to the names of org.example.Input.Order.Status in the wire lock, and upgrade all readers before it is written. Otherwise the field must keep its constants. Give status a type with only the locked names, and add `@KafkaField(versions = "2+") Optional<Input.Status> newStatus`, and raise org.example.Input.Order to `versions = "0-2"`. If it was never released, restore the block of org.example.Input.Order in the wire lock from the last release, or delete the block to start again.
            //     ^ note [LockEnumClosed] status has a new constant, but is not an OpenEnum, so released programs cannot rewrite values that have it. Upgrade them before you write it, and wrap the enum in `OpenEnum<...>`, which keeps its bytes.

    enum Status { NEW, PAID }
}
