package org.example;

import dev.wirecord.annotation.KafkaField;
import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.MessageType;

class Input {

    @KafkaMessage(apiKey = 900, type = MessageType.REQUEST, versions = "0-5", flexible = "3+")
    record QuotaRequest(
            int size,
            int anywhere,
            //  ^ [LockFieldNew] anywhere is new, but versions 0-4 are locked without it. Write `@KafkaField(versions = "3+", tag = 1) int anywhere`, which released programs skip. If they must not ignore it, write `@KafkaField(versions = "5+") int anywhere` instead. If it was never released, restore the block of org.example.Input.QuotaRequest in the wire lock from the last release, or delete the block to start again.
            @KafkaField(versions = "4+") int tooEarly,
            //                     ^ [LockFieldNew] tooEarly is new, but versions 0-4 are locked without it. Write `@KafkaField(versions = "4+", tag = 2) int tooEarly`, which released programs skip. If they must not ignore it, write `@KafkaField(versions = "5+") int tooEarly` instead. If it was never released, restore the block of org.example.Input.QuotaRequest in the wire lock from the last release, or unlock versions 4 with `versions 0-3` in that block.
            @KafkaField(versions = "5+") int inTime,
            @KafkaField(versions = "3+", tag = 0) int tagged) {}
}
