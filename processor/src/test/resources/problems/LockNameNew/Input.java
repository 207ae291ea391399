package org.example;

import dev.wirecord.annotation.*;

class Input {

    @KafkaMessage(type = MessageType.DATA, versions = "0-1", flexible = "0+")
    record Order(
            Status status) {}
            //     ^ [LockNameNew] Constant PAID of status is new, but versions 0-1 were locked without a @KafkaUnknown fallback, so their readers reject it. Give status a type with only the locked names, and use the new name in a new Optional field with `versions = "2+"`, and raise the message to "0-2". Or, if all readers will be upgraded before it is written, add the line `"PAID"` to the names of org.example.Input.Order.Status in the wire lock.

    enum Status { NEW, PAID }
}
