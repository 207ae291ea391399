package org.example;

import dev.wirecord.annotation.KafkaField;
import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.MessageType;
import dev.wirecord.annotation.WireType;
import dev.wirecord.record.Records;

class Input {

    @KafkaMessage(apiKey = 1000, versions = "0-4", flexible = "0+")
    record QuotaRequest(
            @KafkaField(tag = 0) Records records,
            //                ^ [TaggedType] records holds record batches, which cannot be tagged. Remove `tag` and `tagged` only if the field was released without them or its versions are unreleased; otherwise declare it as a plain ByteBuffer.
            @KafkaField(type = WireType.RECORDS, tag = 1) byte[] raw) {}
            //                                         ^ [TaggedType] raw holds record batches, which cannot be tagged. Remove `tag` and `tagged` only if the field was released without them or its versions are unreleased; otherwise declare it as a plain ByteBuffer.
}
