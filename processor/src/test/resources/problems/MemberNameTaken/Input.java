package org.example;

import dev.wirecord.annotation.KafkaField;
import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.KafkaRetired;
import dev.wirecord.annotation.MessageType;

class Input {

    @KafkaMessage(apiKey = 1000, versions = "0-4")
    record QuotaRequest(
            int timeoutMs,
            @KafkaField(name = "TimeoutMs") int first,
            //                 ^ [MemberNameTaken] The name "TimeoutMs" is already used by timeoutMs. Give one of the two another `name`.
            @KafkaField(name = "timeoutMs") int second) {}
            //                 ^ [MemberNameTaken] The name "timeoutMs" is already used by timeoutMs. Give one of the two another `name`.

    @KafkaMessage(type = MessageType.DATA, versions = "0-5", flexible = "0+")
    record Stock(@KafkaField(tag = 1) long qty) {
    //           ^ [MemberNameTaken] The name "Qty" is already used by Retired.qty. Rename the new field in Java and in any annotation that names it, because JSON input and Connect sources drop a value that has the name of a retired field.
        @KafkaRetired
        record Retired(@KafkaField(tag = 0) int qty) {}
    }
}
