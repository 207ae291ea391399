package org.example;

import dev.wirecord.annotation.KafkaField;
import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.MessageType;

class Input {

    @KafkaMessage(apiKey = 1000, versions = "0-4", flexible = "3+")
    record QuotaRequest(
            int third,
            //  ^ [LockFieldMoved] third was moved, but versions 0-4 are locked. Move it back after second; only tagged fields and fields of new versions can have any position. If the locked layout was never deployed or stored, restore wire.lock from your last release, or delete it before your first release, and run a clean build.
            int first,
            @KafkaField(versions = "3+", tag = 1) int tagged2,
            int second,
            @KafkaField(versions = "2+") int other,
            @KafkaField(versions = "0-1") int apart,
            @KafkaField(versions = "3+", tag = 0) int tagged) {}
}
