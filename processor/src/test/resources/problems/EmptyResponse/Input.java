package org.example;

import dev.wirecord.annotation.*;

class Input {

    @KafkaMessage(type = MessageType.RESPONSE, apiKey = 900, versions = "0")
    record DeleteResponse() {}
 // ^ [EmptyResponse] Version 0 of DeleteResponse takes no bytes, so a server cannot mark a failed call, and closes the connection with all other calls on it. Add a flexible version with `versions = "0-1", flexible = "1+"` on it and its request. If version 0 is not deployed, you can instead write `flexible = "0+"` on it and its request. To accept closed connections, write `flexible = "none"`.
}
