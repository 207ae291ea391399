package org.example;

import dev.wirecord.annotation.*;

class Input {

    @KafkaMessage(apiKey = 25, type = MessageType.REQUEST, versions = "0-4", flexible = "3+")
    record AddOffsetsToTxnRequest(String id, int producer, short epoch, String group) {}
    //                                           ^ [KafkaFieldDiffers] producer is encoded as int32, but in Kafka's AddOffsetsToTxnRequest v0, ProducerId is encoded as int64. Write `long producerId`. If the difference is intended, write `@SuppressWarnings("wirecord")` on this component.

    @KafkaMessage(apiKey = 10, type = MessageType.RESPONSE, versions = "0-3", flexible = "3+")
    record FindCoordinatorResponse(
            int throttle,
            //  ^ [KafkaFieldDiffers] throttle is present without a tag, but in Kafka's FindCoordinatorResponse v0, ThrottleTimeMs is absent. Write `@KafkaField(versions = "1+", ignorable = true) int throttle`. If the difference is intended, write `@SuppressWarnings("wirecord")` on this component.
            short error,
            @KafkaField(versions = "1+") String message,
            //                                  ^ [KafkaFieldDiffers] message rejects null, but in Kafka's FindCoordinatorResponse v1, ErrorMessage can be null. Write `@KafkaField(versions = "1-3", nullable = "1-3", ignorable = true) String message`. If the difference is intended, write `@SuppressWarnings("wirecord")` on this component.
            int node,
            @KafkaField(flexible = "none") String host,
            //                                    ^ [KafkaFieldDiffers] host has a fixed-size length, but in Kafka's FindCoordinatorResponse v3, Host has a compact length. Write `String host`. If the difference is intended, write `@SuppressWarnings("wirecord")` on this component.
            int port) {}

    @KafkaMessage(apiKey = 82, type = MessageType.RESPONSE, versions = "0", flexible = "0+")
    record UpdateRaftVoterResponse(int throttle, short error, @KafkaField(tag = 0) Leader leader) {}

    record Leader(int id, @KafkaField(defaultValue = "-1") int epoch, String host, int port) {}
    //                ^ [KafkaFieldDiffers] id is 0 by default, but in Kafka's UpdateRaftVoterResponse v0, LeaderId is -1 by default. Write `@KafkaField(defaultValue = "-1") int id`. If the difference is intended, write `@SuppressWarnings("wirecord")` on this component.
}
