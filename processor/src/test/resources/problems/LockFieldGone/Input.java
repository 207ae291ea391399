package org.example;

import dev.wirecord.annotation.KafkaField;
import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.MessageType;
import java.util.List;

class Input {

    @KafkaMessage(apiKey = 900, type = MessageType.REQUEST, versions = "0-4", flexible = "3+")
    record QuotaRequest(int size, @KafkaField(versions = "1+") List<Entry> entries) {}
 // ^ [LockFieldGone] name was removed, but released programs use it in versions 2-4. Restore it. If another field replaces it, keep both, because released programs set and read only name. Add the replacement in a new version, and without a tag; see "Add a second field" in the manual's evolution.md. To discard the values of name from the next version on, write `@KafkaField(versions = "2-4", nullable = "0+", ignorable = true) String name`, with `versions = "0-5"` on QuotaRequest and its response. If versions 2-4 of org.example.Input.QuotaRequest were never released, you can write `versions 0-1` in its block of wire.lock, but the messages of earlier builds may then be misread. For an unreleased field, or if nothing is released yet, see "Undo an unreleased edit" in the manual's lock.md.
 // ^ [LockFieldGone] rack was removed, but released programs use it in versions 3-4. Restore it. If another field replaces it, keep both, because released programs set and read only rack. Add the replacement in a new version, and without a tag; see "Add a second field" in the manual's evolution.md. To discard the values of rack, declare `@KafkaRetired record Retired(@KafkaField(versions = "3+", tag = 0) String rack) {}` in QuotaRequest instead. If versions 3-4 of org.example.Input.QuotaRequest were never released, you can write `versions 0-2` in its block of wire.lock, but the messages of earlier builds may then be misread. For an unreleased field, or if nothing is released yet, see "Undo an unreleased edit" in the manual's lock.md.

    record Entry(int id) {}
 // ^ [LockFieldGone] key was removed, but released programs use it in versions 1-4. Restore it. If another field replaces it, keep both, because released programs set and read only key. Add the replacement in a new version, and without a tag; see "Add a second field" in the manual's evolution.md. To discard the values of key from the next version on, write `@KafkaField(versions = "1-4", ignorable = true) String key`, with `versions = "0-5"` on QuotaRequest and its response. If versions 1-4 of org.example.Input.QuotaRequest were never released, you can write `versions 0` in its block of wire.lock, but the messages of earlier builds may then be misread. For an unreleased field, or if nothing is released yet, see "Undo an unreleased edit" in the manual's lock.md.
}
