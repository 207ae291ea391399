package org.example;

import dev.wirecord.annotation.KafkaField;
import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.MessageType;
import dev.wirecord.annotation.WireType;
import dev.wirecord.record.Records;
import java.util.List;

class Input {

    @KafkaMessage(apiKey = 1000, versions = "0-4")
    record QuotaRequest(
            @KafkaField(type = WireType.UINT16) short port,
            //                         ^ [WireType] `type = UINT16` cannot encode a short. For a new field, use int, int[] or List<Integer>. If the field is already released, undo your edit instead.
            @KafkaField(type = WireType.UINT32) List<Integer> sizes,
            //                         ^ [WireType] `type = UINT32` cannot encode a List<Integer>. For a new field, use long, long[] or List<Long>. If the field is already released, undo your edit instead.
            @KafkaField(type = WireType.INT8) List<Byte> flags,
            //                         ^ [WireType] `type = INT8` cannot encode a List<Byte>. For a new field, use byte[]. If the field is already released, undo your edit instead.
            @KafkaField(type = WireType.RECORDS) String batches,
            //                         ^ [WireType] `type = RECORDS` cannot encode a String. For a new field, use Records, ByteBuffer or byte[]. If the field is already released, undo your edit instead.
            @KafkaField(type = WireType.RECORDS) Records allowed,
            @KafkaField(type = WireType.UINT32) Entry entry) {}
            //                         ^ [WireType] `type = UINT32` cannot encode an Input.Entry. For a new field, use long, long[] or List<Long>. If the field is already released, undo your edit instead.

    record Entry(int id) {}
}
