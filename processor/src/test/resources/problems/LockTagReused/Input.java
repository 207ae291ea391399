package org.example;

import dev.wirecord.annotation.*;

class Input {

    @KafkaMessage(type = MessageType.DATA, versions = "0-1", flexible = "0+")
    record Order(
            @KafkaField(tag = 0) long tip) {}
            //                        ^ [LockTagReused] tip has tag 0, which is retired, so stored values of Discount would be read as it. Restore the @KafkaRetired component, and give the new field the next unused tag.
}
