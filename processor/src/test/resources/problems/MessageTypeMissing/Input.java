package org.example;

import dev.wirecord.annotation.*;

class Input {

    @KafkaMessage(apiKey = 1002)
 // ^ [MessageTypeMissing] The name of Input.Receipt ends in neither Request nor Response, so it needs a `type`. If it is a response, write `type = MessageType.RESPONSE`. The name of a request must end in Request.
    record Receipt(long id) {}

    @KafkaMessage
 // ^ [MessageTypeMissing] The name of Input.Checkpoint ends in neither Request nor Response, so it needs a `type`. For an existing format, write `type = MessageType.DATA`. For a new value in a topic, use @KafkaEvent.
    record Checkpoint(long offset) {}
}
