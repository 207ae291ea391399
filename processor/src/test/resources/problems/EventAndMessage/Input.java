package org.example;

import dev.wirecord.annotation.*;

class Input {

    @KafkaMessage(type = MessageType.DATA, versions = "0")
    @KafkaEvent(byName = false)
 // ^ [EventAndMessage] Order has both @KafkaEvent and @KafkaMessage, which give it different bytes. Keep the one that it was released with.
    record Order(String customer) {}
}
