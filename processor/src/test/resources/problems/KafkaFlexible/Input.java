package org.example;

import dev.wirecord.annotation.*;

class Input {

    @KafkaMessage(apiKey = 25, type = MessageType.RESPONSE, versions = "0-4", flexible = "0+")
    //                                                                                   ^ [KafkaFlexible] Version 0 of this message is flexible, but Kafka's AddOffsetsToTxnResponse v0 is not. Write `flexible = "3+"`. If the difference is intended, write `@SuppressWarnings("wirecord")` on the record, which turns off its comparison.
    record AddOffsetsToTxnResponse(int throttleTimeMs, short errorCode) {}

    @KafkaMessage(apiKey = 12, type = MessageType.RESPONSE, versions = "0", flexible = "0+")
    //                                                                                 ^ [KafkaFlexible] Version 0 of this message is flexible, but Kafka's HeartbeatResponse v0 is not. Write `flexible = "none"`. If the difference is intended, write `@SuppressWarnings("wirecord")` on the record, which turns off its comparison.
    record HeartbeatResponse(short errorCode) {}
}
