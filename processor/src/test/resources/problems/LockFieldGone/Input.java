package org.example;

import dev.wirecord.annotation.KafkaField;
import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.MessageType;
import java.util.List;

class Input {

    @KafkaMessage(apiKey = 900, type = MessageType.REQUEST, versions = "0-4", flexible = "3+")
    record QuotaRequest(int size, @KafkaField(versions = "1+") List<Entry> entries) {}
 // ^ [LockFieldGone] "Name string 2+ nullable 2+" was removed, but versions 0-4 are locked. Restore it; to remove it from the next version, write `@KafkaField(versions = "2-4", nullable = "0+", ignorable = true) String name`, and raise the API of org.example.Input.QuotaRequest to `versions = "0-5"`. If it was never released, restore the block of org.example.Input.QuotaRequest in the wire lock from the last release, or unlock versions 2-4 with `versions 0-1` in that block.
 // ^ [LockFieldGone] "Rack string 3+ tag 0" was removed, but versions 0-4 are locked. Restore it; to remove it, declare `@KafkaRetired record Retired(@KafkaField(versions = "3+", tag = 0) String rack) {}` in QuotaRequest instead. If it was never released, restore the block of org.example.Input.QuotaRequest in the wire lock from the last release, or unlock versions 3-4 with `versions 0-2` in that block.

    record Entry(int id) {}
 // ^ [LockFieldGone] "Key string 1+" was removed, but versions 0-4 are locked. Restore it; to remove it from the next version, write `@KafkaField(versions = "1-4", ignorable = true) String key`, and raise the API of org.example.Input.QuotaRequest to `versions = "0-5"`. If it was never released, restore the block of org.example.Input.QuotaRequest in the wire lock from the last release, or unlock versions 1-4 with `versions 0` in that block.
}
