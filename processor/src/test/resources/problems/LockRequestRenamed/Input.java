package org.example;

import dev.wirecord.annotation.*;

class Input {

    @KafkaMessage(apiKey = 1100, name = "WireRequest")
    record PayRequest(int cents) {}
 // ^ [LockRequestRenamed] The request PayRequest is now named WireRequest, so deployed clients and servers would take it for another API. Write `name = "PayRequest"` in its @KafkaMessage. Only if no deployed program has another name than WireRequest for it, append ", name WireRequest" to the first line of its block instead.
}
