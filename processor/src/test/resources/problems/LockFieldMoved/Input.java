package org.example;

import dev.wirecord.annotation.KafkaField;
import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.MessageType;

class Input {

    @KafkaMessage(apiKey = 1000, versions = "0-4", flexible = "3+")
    record QuotaRequest(
            int third,
            //  ^ [LockFieldMoved] third was moved, but versions 0-4 are locked. Move it back after second; only tagged fields and fields of new versions can have any position. If org.example.Input.QuotaRequest itself was never released, you can delete its block from wire.lock, but the messages of earlier builds may then be misread. For an unreleased field, or if nothing is released yet, see "Undo an unreleased edit" in the manual's lock.md.
            int first,
            @KafkaField(versions = "3+", tag = 1) int tagged2,
            int second,
            @KafkaField(versions = "2+") int other,
            @KafkaField(versions = "0-1") int apart,
            @KafkaField(versions = "3+", tag = 0) int tagged) {}
}
