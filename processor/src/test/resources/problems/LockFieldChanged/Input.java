package org.example;

import dev.wirecord.annotation.KafkaField;
import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.MessageType;

class Input {

    @KafkaMessage(apiKey = 900, type = MessageType.REQUEST, versions = "0-5", flexible = "3+")
    record QuotaRequest(
            long size,
            //   ^ [LockFieldChanged] The type of size was changed from int32 to int64, but versions 0-4 are locked. Restore it; to change it, also add `@KafkaField(versions = "5+") long newSize`. If it was never released, restore the block of org.example.Input.QuotaRequest in the wire lock from the last release, or delete the block to start again.
            @KafkaField(defaultValue = "9093") int port,
            @KafkaField(versions = "1+") String early,
            //                     ^ [LockFieldChanged] The range of early was changed from 0+ to 1+, but versions 0-4 are locked. Restore it; write `String early`. If it was never released, restore the block of org.example.Input.QuotaRequest in the wire lock from the last release, or delete the block to start again.
            @KafkaField(versions = "2-3") String late,
            //                     ^ [LockFieldChanged] The range of late was changed from 2+ to 2-3, but versions 0-4 are locked. Restore it; to remove it from the next version, write `@KafkaField(versions = "2-4", ignorable = true) String late`. If it was never released, restore the block of org.example.Input.QuotaRequest in the wire lock from the last release, or unlock versions 2-4 with `versions 0-1` in that block.
            @KafkaField(nullable = "0+") String name,
            //                     ^ [LockFieldChanged] The nullable range of name was changed from 1+ to 0+, but versions 0-4 are locked. Restore it; to change it, also add `@KafkaField(versions = "5+", nullable = "0+", defaultValue = "null") String newName`. If it was never released, restore the block of org.example.Input.QuotaRequest in the wire lock from the last release, or delete the block to start again.
            @KafkaField(nullable = "5+") byte[] raw,
         // ^ [LockFieldChanged] The flexible override of raw was changed from none to the range of the message, but versions 0-4 are locked. Restore it; to change it, also add `@KafkaField(versions = "5+", nullable = "0+", defaultValue = "null") byte[] newRaw`. If it was never released, restore the block of org.example.Input.QuotaRequest in the wire lock from the last release, or delete the block to start again.
            Entry entry,
            @KafkaField(versions = "3+", tag = 1) String rack,
            //                                 ^ [LockFieldChanged] The tag of rack was changed from 0 in 3+ to 1 in 3+, but versions 0-4 are locked. Restore it; write `@KafkaField(versions = "3+", tag = 0) String rack`. If it was never released, restore the block of org.example.Input.QuotaRequest in the wire lock from the last release, or unlock versions 3-4 with `versions 0-2` in that block.
            @KafkaField(versions = "3+", tag = 0, nullable = "3+", defaultValue = "null") String host,
            //                                 ^ [LockFieldChanged] The tag of host was changed from 1 in 3+ to 0 in 3+, but versions 0-4 are locked. Restore it; write `@KafkaField(versions = "3+", tag = 1, nullable = "3+", defaultValue = "null") String host`. If it was never released, restore the block of org.example.Input.QuotaRequest in the wire lock from the last release, or unlock versions 3-4 with `versions 0-2` in that block.
            //                                                                    ^ [LockFieldChanged] The default of host was changed from "localhost" to null, but versions 0-4 are locked. Restore it; to change it, also add `@KafkaField(versions = "5+", nullable = "0+", defaultValue = "null") String newHost`. If it was never released, restore the block of org.example.Input.QuotaRequest in the wire lock from the last release, or unlock versions 3-4 with `versions 0-2` in that block.
            @KafkaField(defaultValue = "0x10") int same) {}

    record Entry(int id, @KafkaField(nullable = "1+", versions = "1+") String key) {}
    //                                          ^ [LockFieldChanged] The nullable range of key was changed from none to 1+, but versions 0-4 are locked. Restore it; to allow null, write `@KafkaField(versions = "1+", nullable = "5+") String key`. If it was never released, restore the block of org.example.Input.QuotaRequest in the wire lock from the last release, or unlock versions 1-4 with `versions 0` in that block.
}
