package org.example;

import dev.wirecord.annotation.*;
import dev.wirecord.conversation.KafkaError;

class Input {

    @KafkaMessage(type = MessageType.RESPONSE, apiKey = 1000, versions = "0-1", flexible = "none")
    record ChargeResponse(
            long id,
            @KafkaField(versions = "1+")
            int fee,
            //  ^ [IgnorableUnstated] fee is not in version 0 of ChargeResponse, so when a handler sets it, a client of that version gets an error although its request was processed. Write `ignorable = true` only if that client acts correctly without the value. Otherwise write `ignorable = false`, and let the handler check `context.apiVersion()` first.
            @KafkaField(versions = "1+")
            KafkaError error) {}
            //         ^ [IgnorableUnstated] error is not in version 0 of ChargeResponse, so when a handler sets it, a client of that version gets an error although its request was processed. Write `ignorable = false`, because that client would otherwise read a failure as a success. Write `ignorable = true` only if it acts correctly without the error.
}
