package org.example;

import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.KafkaStruct;
import dev.wirecord.annotation.MessageType;

class Input {

    @KafkaMessage(apiKey = 1000, versions = "0-4")
    private record QuotaRequest(int timeoutMs) {}
    //      ^ [RecordOutOfReach] Generated code cannot use QuotaRequest, because it is private. Remove `private` from QuotaRequest.

    @KafkaMessage(apiKey = 1001, versions = "0-4")
    record AnyRequest<T>(T value) {}
 // ^ [RecordOutOfReach] Generated code cannot use AnyRequest, because it is generic. Remove its type parameters.
    //                     ^ [UnsupportedType] T has no Kafka encoding. Use a concrete type.

    @KafkaMessage(apiKey = 1002, versions = "0-4")
    record PairRequest(Pair<String> pair, Hidden.Entry entry) {}

    record Pair<T>(int first, int second) {}
 // ^ [RecordOutOfReach] Generated code cannot use Pair, because it is generic. Remove its type parameters.

    private static class Hidden {

        record Entry(String key) {}
     // ^ [RecordOutOfReach] Generated code cannot use Entry, because it is inside Hidden, which is private. Remove `private` from Hidden.
    }

    @KafkaStruct
    private record Unused(int id) {}
    //      ^ [RecordOutOfReach] Generated code cannot use Unused, because it is private. Remove `private` from Unused.
}

class Subclass extends org.example.other.Base {

    @KafkaMessage(apiKey = 1003, versions = "0-4")
    record BaseRequest(Part part) {}
}
